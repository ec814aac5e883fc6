package io.cairn.api.files;

import io.cairn.api.DeliveryProgress;
import io.cairn.api.Internal;
import io.cairn.api.OperatorState;
import io.cairn.api.Preflight;
import io.cairn.api.Serializers;
import io.cairn.api.SpoolingSink;
import io.cairn.api.TaskContext;
import io.cairn.api.outbox.IdempotentWriter;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A sink that writes records to files exactly once. A task writes the records between two
 * checkpoints to one file. If that file reaches 128 MiB, the task begins another. No file is
 * written if there are no records.
 *
 * <p>A file is made durable in {@code pending/} before its checkpoint is acknowledged. It is moved
 * to {@code committed/} under the same name when the checkpoint is complete. Files in {@code
 * committed/} never change and together contain each record once, so other programs may read that
 * directory at any time. Jobs of several clusters may write to the same directory.
 *
 * <p>A task writes each file to the local disk first, and uploads the file when it is complete. So
 * the task continues while the file store is slow or unavailable, until the local disk is nearly
 * full.
 *
 * <p>In a checkpoint, a transaction is stored as the names of its files, separated by newlines.
 *
 * @param <T> the record type
 */
public final class TransactionalFileSink<T>
    implements SpoolingSink<T>, IdempotentWriter.Provider<T>, Preflight, AutoCloseable {

  /** The subdirectory for files that are being written or are waiting for their checkpoint. */
  public static final String PENDING = "pending";

  /** The subdirectory for committed files. */
  public static final String COMMITTED = "committed";

  /** Name of the state that holds the directory to which each instance writes. */
  private static final String DIRECTORIES = "file-sink-directories";

  /**
   * Name of the state that holds the extension and the format version of each instance's files.
   * Releases before 0.3.0 did not write it.
   */
  private static final String VERSIONS = "file-sink-versions";

  private final URI directory;
  private WriteFormat<? super T> format;
  private SinkFileName.Owner owner = new SinkFileName.Owner("", 0, "unopened", 0);
  private IntPredicate standsFor = instance -> false;
  private long attempt;
  private long sequence;
  private @Nullable BlobStore store;
  private @Nullable TaskContext context;
  private List<String> older = List.of();
  private @Nullable Spool spool;
  private Consumer<byte[]> whole = names -> {};
  private @Nullable OpenFile<T> file;

  /** The names of the complete files in the present transaction. */
  private final List<String> ended = new ArrayList<>();

  /**
   * Creates a sink that writes lines of UTF-8 text. Nothing is opened before its task starts.
   *
   * @param directory the directory, as {@code file:///…} or {@code hdfs://…}. It is created if
   *     needed, and several sinks and jobs may share it.
   * @param format the function that turns a record into one line, without a newline
   */
  public TransactionalFileSink(URI directory, Function<? super T, String> format) {
    this(directory, new TextWriting<>(format));
  }

  /**
   * Creates a sink that writes files in the given format. Nothing is opened before its task starts.
   *
   * @param directory the directory, as {@code file:///…} or {@code hdfs://…}. It is created if
   *     needed, and several sinks and jobs may share it.
   * @param format the file format, such as {@code Parquet} from the artifact {@code cairn-formats}
   */
  public TransactionalFileSink(URI directory, WriteFormat<? super T> format) {
    this.directory = directory;
    this.format = format;
  }

  @Override
  public void spoolTo(Path local, Consumer<byte[]> wholeFiles) {
    spool = new Spool(local);
    whole = wholeFiles;
  }

  /**
   * Reports only the directory's URI, without any user name or password. It reports no delay,
   * because the runtime measures that itself.
   */
  @Override
  public Optional<DeliveryProgress> deliveryProgress() {
    String named = directory.toString().replaceFirst("//[^/]*@", "//").replaceFirst("\\?.*", "");
    return Optional.of(new DeliveryProgress(named, -1, Duration.ZERO, -1, 0));
  }

  /**
   * Checks that the store answers. If the directory has content, the check also writes and deletes
   * a hidden file in it. A missing directory is not created.
   */
  @Override
  public void preflight(TaskContext context) throws IOException {
    try (BlobStore files = context.openBlobStore(directory)) {
      if (!files.list("").isEmpty()) {
        String probe = "_preflight-" + UUID.randomUUID();
        try {
          files.create(probe).close();
        } finally {
          files.delete(probe);
        }
      }
    }
  }

  @Override
  public void open(TaskContext context) throws IOException {
    this.context = context;
    owner = SinkFileName.Owner.of(context);
    attempt = context.attempt();
    standsFor = context::standsFor;
    store = context.openBlobStore(directory);
    try {
      OperatorState<String> directories =
          context.operatorState(
              DIRECTORIES, Serializers.string(), OperatorState.Redistribution.UNION);
      older = directories.get().stream().distinct().toList();
      directories.set(List.of(directory.toString()));
      OperatorState<String> versions =
          context.operatorState(VERSIONS, Serializers.string(), OperatorState.Redistribution.UNION);
      if (older.contains(directory.toString())) {
        format = format.ofVersion(versionBefore(versions.get()));
      }
      versions.set(List.of(format.extension() + " " + format.version()));
    } catch (UnsupportedOperationException e) {
      older = List.of(); // Some test contexts have no operator state.
    }
  }

  /** Returns the format version of the existing files, so that new files get the same columns. */
  private int versionBefore(List<String> versions) {
    String ours = format.extension() + " ";
    return versions.stream()
        .filter(one -> one.startsWith(ours))
        .mapToInt(one -> Integer.parseInt(one.substring(ours.length())))
        .min()
        .orElse(versions.isEmpty() ? 1 : format.version());
  }

  @Internal
  @Override
  public Optional<IdempotentWriter<T>> openIdempotentWriter(TaskContext task) throws IOException {
    return Optional.of(new BatchFileWriter<>(task.openBlobStore(directory), format, task));
  }

  @Override
  public void restore(List<byte[]> prepared) throws IOException {
    Set<String> named = new HashSet<>();
    for (byte[] transaction : prepared) {
      for (String name : names(transaction)) {
        commitWhereItIs(name);
        named.add(name);
      }
    }
    for (BlobInfo left : opened().list(PENDING)) {
      if (!named.contains(left.name()) && isOfOlderAttempt(left.name())) {
        opened().delete(left.path());
      }
    }
  }

  private static List<String> names(byte[] transaction) {
    return new String(transaction, StandardCharsets.UTF_8).lines().toList();
  }

  private static byte[] describe(List<String> names) {
    return String.join("\n", names).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Commits a file that the restored checkpoint names, in the directory where the file was
   * prepared. That may not be the current directory, if a new version of the job has changed it.
   */
  private void commitWhereItIs(String name) throws IOException {
    for (String before : older) {
      if (!before.equals(directory.toString()) && context != null) {
        try (BlobStore there = context.openBlobStore(URI.create(before))) {
          if (there.exists(PENDING + "/" + name) || there.exists(COMMITTED + "/" + name)) {
            commit(there, before, name);
            return;
          }
        }
      }
    }
    commit(opened(), directory.toString(), name);
  }

  private boolean isOfOlderAttempt(String name) {
    return SinkFileName.parse(name)
        .filter(file -> file.attempt() < attempt && isOurs(file.owner()))
        .isPresent();
  }

  private boolean isOurs(SinkFileName.Owner other) {
    return other.cluster().equals(owner.cluster())
        && other.jobId() == owner.jobId()
        && other.operatorId().equals(owner.operatorId())
        && standsFor.test(other.instance());
  }

  @Override
  public void write(T record) throws IOException {
    OpenFile<T> open = file;
    if (open == null) {
      open = begin();
      file = open;
    }
    open.write(record);
    if (spool != null && open.length() >= Spool.FILE_BYTES) {
      end(open);
      whole.accept(describe(List.of(open.name())));
    }
  }

  private OpenFile<T> begin() throws IOException {
    String name = SinkFileName.next(owner, attempt, sequence++, format.extension()).toString();
    SpooledOutput.Direct direct = () -> opened().create(PENDING + "/" + name);
    Spool local = spool;
    return new OpenFile<>(name, local == null ? direct.open() : local.create(name, direct), format);
  }

  private void end(OpenFile<T> open) throws IOException {
    open.end();
    file = null;
    ended.add(open.name());
  }

  @Override
  public Optional<byte[]> prepare(long checkpointId) throws IOException {
    if (file != null) {
      end(file);
    }
    if (ended.isEmpty()) {
      return Optional.empty();
    }
    byte[] transaction = describe(ended);
    ended.clear();
    return Optional.of(transaction);
  }

  @Override
  public void persist(byte[] transaction) throws IOException {
    Spool local = spool;
    if (local != null) {
      for (String name : names(transaction)) {
        local.send(name, opened(), PENDING + "/" + name);
      }
    }
  }

  @Override
  public void commit(byte[] transaction) throws IOException {
    for (String name : names(transaction)) {
      commit(opened(), directory.toString(), name);
    }
  }

  private static void commit(BlobStore store, String directory, String name) throws IOException {
    if (SinkFileName.parse(name).isEmpty()) {
      throw new NoSuchFileException(
          name, null, "this is not the name of a file sink's transaction");
    }
    String from = PENDING + "/" + name;
    String to = COMMITTED + "/" + name;
    try {
      // COMMIT POINT: from here on, readers see these records.
      store.publishOnce(from, to);
    } catch (NoSuchFileException e) {
      NoSuchFileException lost =
          new NoSuchFileException(
              "transaction " + name,
              null,
              "its file is lost: it is neither in "
                  + directory
                  + "/pending nor committed, but a completed checkpoint names it; if the job"
                  + " wrote to another directory before, use that directory; if it started from a"
                  + " savepoint, start from the checkpoint before it. A start without this sink's"
                  + " state loses these records, unless a later checkpoint has committed them");
      lost.initCause(e);
      throw lost;
    }
  }

  private BlobStore opened() {
    BlobStore open = store;
    if (open == null) {
      throw new IllegalStateException("open was not called");
    }
    return open;
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.abort();
      file = null;
    }
    if (store != null) {
      store.close();
      store = null;
    }
  }
}

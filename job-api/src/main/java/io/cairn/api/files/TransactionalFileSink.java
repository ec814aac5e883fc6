package io.cairn.api.files;

import io.cairn.api.DeliveryProgress;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializers;
import io.cairn.api.SpoolingSink;
import io.cairn.api.TaskContext;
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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes records exactly once. What is written between two checkpoints is one file, or one for each
 * 128 MiB; none if nothing is written. It is durable in {@code pending/} before the checkpoint is
 * acknowledged, and moved to {@code committed/} under the same name once the checkpoint is
 * complete. A file in {@code committed/} never changes, so that directory may be read by anyone at
 * any time: all its files together hold each record once. Jobs of several clusters may write into
 * one directory.
 *
 * <p>In a task, files are written on the agent's disk and sent when they are whole. So the task
 * goes on while the store is slow or away; when the disk is nearly full, it waits.
 *
 * <p>In the bytes that describe a transaction, a line break is between the names of its files.
 *
 * @param <T> the record type
 */
public final class TransactionalFileSink<T> implements SpoolingSink<T>, AutoCloseable {

  /** Where the files being written and the prepared ones are, below the sink's directory. */
  public static final String PENDING = "pending";

  /** Where the committed files are, below the sink's directory. */
  public static final String COMMITTED = "committed";

  /** Where those instances wrote from which this one goes on. */
  private static final String DIRECTORIES = "file-sink-directories";

  /**
   * Of which version their files were: extension and number. Releases before 0.3.0 said nothing.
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

  /** Whole files of the present transaction. */
  private final List<String> ended = new ArrayList<>();

  /**
   * Describes a sink of lines in UTF-8; nothing is opened before its task starts.
   *
   * @param directory {@code file:///…} or {@code hdfs://…}; made when needed; several sinks and
   *     jobs may share it
   * @param format makes one line of a record, without a line end
   */
  public TransactionalFileSink(URI directory, Function<? super T, String> format) {
    this(directory, new TextWriting<>(format));
  }

  /**
   * Describes a sink of files in some format; nothing is opened before its task starts.
   *
   * @param directory as for lines
   * @param format such as {@code Parquet} of the artifact {@code cairn-formats}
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

  /** Names the directory, without a user or password; the agent measures how long calls wait. */
  @Override
  public Optional<DeliveryProgress> deliveryProgress() {
    String named = directory.toString().replaceFirst("//[^/]*@", "//").replaceFirst("\\?.*", "");
    return Optional.of(new DeliveryProgress(named, -1, Duration.ZERO, -1, 0));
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
      older = List.of(); // in tests that keep no lists
    }
  }

  /** So that all files of a directory have the same columns. */
  private int versionBefore(List<String> versions) {
    String ours = format.extension() + " ";
    return versions.stream()
        .filter(one -> one.startsWith(ours))
        .mapToInt(one -> Integer.parseInt(one.substring(ours.length())))
        .min()
        .orElse(versions.isEmpty() ? 1 : format.version());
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

  /** A new version of the job may write elsewhere; what was written before belongs there. */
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
      throw new NoSuchFileException(name, null, "it names no transaction of a file sink");
    }
    String from = PENDING + "/" + name;
    String to = COMMITTED + "/" + name;
    try {
      // COMMIT POINT: from here on readers see these records.
      store.publishOnce(from, to);
    } catch (NoSuchFileException e) {
      NoSuchFileException lost =
          new NoSuchFileException(
              "transaction " + name,
              null,
              "it is lost: neither in "
                  + directory
                  + "/pending nor committed, and a completed checkpoint names it; if the job"
                  + " wrote elsewhere before, give it that output, or leave this sink's state"
                  + " behind");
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

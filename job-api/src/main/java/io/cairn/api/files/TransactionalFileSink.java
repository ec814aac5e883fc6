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
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sink that writes records to files exactly once. A task writes the records between two
 * checkpoints to one file. If that file reaches 128 MiB, the task begins another. No file is
 * written if there are no records.
 *
 * <p>A file is made durable in {@code pending/} before its checkpoint is acknowledged. It is moved
 * to {@code committed/} under the same name when the checkpoint is complete. Files in {@code
 * committed/} never change and together contain each record once, so other programs may read, move
 * or delete them at any time. The sink keeps its own record of the commits in {@code _commits/}.
 * Jobs of several clusters may write to the same directory.
 *
 * <p>A task writes each file to the local disk first, and uploads the file when it is complete. So
 * the task continues while the file store is slow or unavailable, until the local disk is nearly
 * full.
 *
 * <p>In a checkpoint, a transaction is stored as the paths of its files below {@code committed/},
 * separated by newlines.
 *
 * @param <T> the record type
 */
public final class TransactionalFileSink<T>
    implements SpoolingSink<T>, IdempotentWriter.Provider<T>, Preflight, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(TransactionalFileSink.class);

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

  /** A task has files open in at most so many partitions. Their buffers then take 8 MiB or more. */
  private static final int MAX_OPEN_FILES = 128;

  private final URI directory;
  private final FileRate rate = new FileRate();
  private WriteFormat<? super T> format;
  private SinkFileName.Owner owner = new SinkFileName.Owner("", 0, "unopened", 0);
  private IntPredicate standsFor = instance -> false;
  private long attempt;
  private long sequence;
  private boolean keepsLater;
  private @Nullable BlobStore store;
  private @Nullable TaskContext context;
  private List<String> older = List.of();
  private @Nullable Spool spool;
  private Consumer<byte[]> whole = names -> {};
  private @Nullable CommitMarks marks;

  /** Gives a record's subdirectory with a slash at its end, or an empty string. */
  private Function<? super T, String> partition = record -> "";

  /** The open files by their subdirectories, beginning with the least recently used one. */
  private final Map<String, OpenFile<T>> files = new LinkedHashMap<>(16, 0.75f, true);

  /** The names of the complete files in the present transaction. */
  private final List<String> ended = new ArrayList<>();

  /**
   * The numbers of records in the present transaction, in the prepared ones, and in all committed.
   */
  private long written;

  private final Map<ByteBuffer, Long> uncommitted = new ConcurrentHashMap<>();
  private final AtomicLong delivered = new AtomicLong();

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

  /**
   * Makes this sink write to subdirectories of {@code committed/}, by the time at which it gets
   * each record.
   *
   * @return this sink
   */
  public TransactionalFileSink<T> partitionBy(TimePartitions partitions) {
    return partitionBy(partitions, record -> Instant.now());
  }

  /**
   * Makes this sink write to subdirectories of {@code committed/}, by a time in each record. A late
   * record adds a file to its old partition. A task keeps files open in up to 128 partitions, so
   * records that jump between more of them make many small files.
   *
   * @param time gives a record's time, or null for the partition that Hive reads as null
   * @return this sink
   */
  public TransactionalFileSink<T> partitionBy(
      TimePartitions partitions, Function<? super T, @Nullable Instant> time) {
    partition = record -> partitions.directoryOf(time.apply(record));
    return this;
  }

  @Override
  public void spoolTo(Path local, Consumer<byte[]> wholeFiles) {
    spool = new Spool(local);
    whole = wholeFiles;
  }

  /**
   * Reports the committed records and the directory's URI, without any user name or password. It
   * reports no delay, because the runtime measures that itself.
   */
  @Override
  public Optional<DeliveryProgress> deliveryProgress() {
    String named = directory.toString().replaceFirst("//[^/]*@", "//").replaceFirst("\\?.*", "");
    return Optional.of(new DeliveryProgress(named, -1, Duration.ZERO, delivered.get(), 0));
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
    marks = new CommitMarks(store, directory.toString(), context);
    if (context.instance() == 0) {
      context.requireNoEarlierOutput(marks::ofOtherCluster);
    }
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
    return Optional.of(
        new BatchFileWriter<>(task.openBlobStore(directory), format, partition, task));
  }

  @Override
  public void keepLaterTransactions() {
    keepsLater = true;
  }

  @Override
  public void restore(List<byte[]> prepared) throws IOException {
    Set<String> named = new HashSet<>();
    for (byte[] transaction : prepared) {
      commitWhereItIs(names(transaction));
      names(transaction).forEach(file -> named.add(CommitMarks.nameOf(file)));
    }
    for (BlobInfo left : opened().list(PENDING)) {
      if (!keepsLater && !named.contains(left.name()) && isOfOlderAttempt(left.name())) {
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
   * Commits a transaction of the restored checkpoint, in the directory where it was prepared. That
   * may not be the current directory, if a new version of the job has changed it.
   */
  private void commitWhereItIs(List<String> transaction) throws IOException {
    boolean found = false;
    for (String before : older) {
      if (!before.equals(directory.toString()) && context != null) {
        try (BlobStore store = context.openBlobStore(URI.create(before))) {
          CommitMarks there = new CommitMarks(store, before, context);
          if (there.knows(transaction.get(0))) {
            there.commit(transaction);
            found = true;
          }
        }
      }
    }

    if (!found) {
      marks().commit(transaction);
    }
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
    String subdirectory = partition.apply(record);
    OpenFile<T> open = files.get(subdirectory);
    if (open == null) {
      if (files.size() == MAX_OPEN_FILES) {
        endEarly(files.keySet().iterator().next());
      }
      open = begin(subdirectory);
      files.put(subdirectory, open);
    }
    open.write(record);
    written++;
    if (spool != null && open.length() >= Spool.FILE_BYTES) {
      endEarly(subdirectory);
    }
  }

  private OpenFile<T> begin(String subdirectory) throws IOException {
    String name = SinkFileName.next(owner, attempt, sequence++, format.extension()).toString();
    SpooledOutput.Direct direct = () -> opened().create(PENDING + "/" + name);
    Spool local = spool;
    return new OpenFile<>(
        subdirectory + name, local == null ? direct.open() : local.create(name, direct), format);
  }

  /** Ends a file before its transaction, so that it can be uploaded. */
  private void endEarly(String subdirectory) throws IOException {
    whole.accept(describe(List.of(end(subdirectory))));
  }

  private String end(String subdirectory) throws IOException {
    OpenFile<T> open = Objects.requireNonNull(files.get(subdirectory));
    open.end();
    files.remove(subdirectory);
    ended.add(open.name());
    return open.name();
  }

  @Override
  public Optional<byte[]> prepare(long checkpointId) throws IOException {
    for (String subdirectory : List.copyOf(files.keySet())) {
      end(subdirectory);
    }
    if (ended.isEmpty()) {
      return Optional.empty();
    }
    rate.count(ended.size(), System.nanoTime())
        .ifPresent(warning -> log.warn("the file sink {} {}", owner.operatorId(), warning));
    byte[] transaction = describe(ended);
    ended.clear();
    uncommitted.put(ByteBuffer.wrap(transaction), written);
    written = 0;
    if (spool == null) {
      marks().label();
    }
    return Optional.of(transaction);
  }

  @Override
  public void persist(byte[] transaction) throws IOException {
    Spool local = spool;
    if (local != null) {
      marks().label();
      for (String name : names(transaction)) {
        local.send(CommitMarks.nameOf(name), opened(), CommitMarks.pending(name));
      }
    }
  }

  @Override
  public void commit(byte[] transaction) throws IOException {
    marks().commit(names(transaction));
    delivered.addAndGet(
        Objects.requireNonNullElse(uncommitted.remove(ByteBuffer.wrap(transaction)), 0L));
  }

  private CommitMarks marks() {
    if (marks == null) {
      throw new IllegalStateException("open was not called");
    }
    return marks;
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
    files.values().forEach(OpenFile::abort);
    files.clear();
    marks = null;
    if (store != null) {
      store.close();
      store = null;
    }
  }
}

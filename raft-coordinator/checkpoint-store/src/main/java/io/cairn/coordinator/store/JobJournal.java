package io.cairn.coordinator.store;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.OpenFile;
import io.cairn.storage.blob.ReplicatingStore;
import java.io.IOException;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The <i>journal</i> of one job in one term. The leader appends the metadata of frequent
 * checkpoints to this open file, instead of writing a pending file for each. The event that follows
 * still is the commit. A checkpoint gets its files only if the job stops or pauses while it is
 * retained. The journal is then deleted.
 *
 * <p>Each {@link JournalRecord} also says which checkpoints have ended, which takes the place of
 * deleting their metadata. A new file begins with the sum of the leader's records, so it replaces
 * the older ones. The names of files grow with time, and a leader deletes only files whose names
 * are below its own. A former leader thus deletes nothing of its successor, and what it appends is
 * outdated but true.
 *
 * <p>This class is thread-safe. The methods that write, close or delete files block on the store.
 */
public final class JobJournal {
  /** Metadata is appended only if that of all retained checkpoints fits into these 4 MiB. */
  private static final long MAX_RECORD_BYTES = 4L << 20;

  /** Each reader reads a whole file, so a file ends after its first record and 8 MiB more. */
  private static final long MAX_FILE_BYTES = 8L << 20;

  /** HDFS replaces no lost replica of an open file, so a file also ends after a minute. */
  private static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** A directory that cannot have open files is tried again after this time. */
  private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * A checkpoint whose id is so far back and that was never deleted has been forgotten by the job.
   */
  private static final long MAX_IDS = 10_000;

  private static final Logger log = LoggerFactory.getLogger(JobJournal.class);

  private final BlobStore store;
  private final String directory;
  private final long term;
  private final LongSupplier nanoClock;
  private final NavigableSet<Long> onlyHere = new ConcurrentSkipListSet<>();

  /** The files that take no more appends. Closing them would delay a checkpoint. */
  private final Queue<OpenFile> unclosed = new ConcurrentLinkedQueue<>();

  // These fields are guarded by this object's lock.
  private JournalRecord sum = JournalRecord.EMPTY;
  private @Nullable OpenFile file;
  private String path = "";
  private long files;
  private long bytes;
  private long begunNanos;
  private boolean refused;

  /** False only if the directory is known to be empty. */
  private volatile boolean mayHaveFiles = true;

  private boolean mayHaveOlderFiles = true;

  /** Creates a journal, which has no file until the first append. */
  public JobJournal(BlobStore store, JobId job, long term, LongSupplier nanoClock) {
    this.store = store;
    this.directory = StorePaths.journals(StorePaths.job(job));
    this.term = term;
    this.nanoClock = nanoClock;
  }

  /**
   * Returns whether this leader has appended the checkpoint's metadata, and has written no file for
   * it.
   */
  public boolean isOnlyHere(CheckpointId id) {
    return onlyHere.contains(id.value());
  }

  /** Takes note that the checkpoint gets a file, or has been deleted. */
  public void forget(CheckpointId id) {
    onlyHere.remove(id.value());
  }

  /**
   * Makes the metadata of a COMMITTING checkpoint durable. Returns false if it needs a file
   * instead.
   */
  public synchronized boolean append(JobState job, CheckpointId id, byte[] metadata)
      throws IOException {
    if (metadata.length * (job.policy().get(Setting.RETAINED) + 1) > MAX_RECORD_BYTES
        || (refused && nanoClock.getAsLong() - begunNanos < REFUSED_NANOS)
        || !write(JournalRecord.of(job.checkpoints()).with(id.value(), metadata))) {
      return false;
    }
    onlyHere.add(id.value());
    onlyHere.headSet(id.value() - MAX_IDS).clear();
    return true;
  }

  /**
   * Records which checkpoints have ended, so that no reader restores them or needs their segments.
   */
  public synchronized void recordEnded(JobState job) throws IOException {
    if (mayHaveFiles && file == null && unclosed.isEmpty()) {
      mayHaveFiles = !store.list(directory).isEmpty();
    }
    if (mayHaveFiles && !write(JournalRecord.of(job.checkpoints()))) {
      path = newPath();
      WholeFiles.write(store, path, sum.encode());
    }
  }

  /** Returns whether the file of the last append has fewer replicas than it should. */
  public synchronized boolean lacksReplicas() {
    return ReplicatingStore.lacksReplicas(store, path);
  }

  /** Returns false if the job is known to have no journal. */
  public boolean mayHaveFiles() {
    return mayHaveFiles;
  }

  /** Forgets that the directory was empty, because a former leader may have written to it since. */
  public void assumeFiles() {
    mayHaveFiles = true;
  }

  private boolean write(JournalRecord record) throws IOException {
    sum = sum.plus(record);
    if (bytes > MAX_FILE_BYTES || nanoClock.getAsLong() - begunNanos > MAX_NANOS) {
      giveUpFile();
    }
    boolean first = file == null;
    if (first) {
      boolean had = mayHaveFiles;
      mayHaveFiles = true;
      begunNanos = nanoClock.getAsLong();
      path = newPath();
      file = AppendingStore.createOpen(store, path).orElse(null);
      refused = file == null;
      mayHaveFiles = had || !refused;
    }
    OpenFile out = file;
    if (out == null) {
      return false;
    }
    byte[] encoded = (first ? sum : record).encode();
    bytes = first ? 0 : bytes + encoded.length;
    boolean synced = false;
    try {
      out.write(encoded, 0, encoded.length);
      out.sync();
      synced = true;
    } finally {
      if (!synced) {
        giveUpFile();
      }
    }
    return true;
  }

  /** The ids of checkpoints come first in a name, because they grow even if the log is restored. */
  private String newPath() {
    mayHaveOlderFiles = true;
    return pathOf(sum.last(), ++files);
  }

  private String pathOf(long last, long number) {
    return String.format(
        Locale.ROOT, "%s/%019d-%019d-%019d%s", directory, last, term, number, AppendingStore.MARK);
  }

  private void giveUpFile() {
    if (file != null) {
      unclosed.add(file);
      file = null;
    }
  }

  /**
   * Looks after a journal that is in use. If its file has been deleted from outside, the next
   * append begins a new one.
   *
   * @param complete whether every completed checkpoint has files or is in this journal, so that
   *     older journals can go
   */
  public void keepUp(JobState job, boolean complete) throws IOException {
    String present;
    boolean deletes;
    long last;
    synchronized (this) {
      present = file == null ? null : path;
      deletes = complete && mayHaveOlderFiles;
      last = Math.max(sum.last(), job.lastCheckpoint().value());
    }
    closeOldFiles();
    if (present == null) {
      return;
    }
    boolean exists = store.exists(present);
    if (exists && deletes) {
      deleteBelow(present, job, last);
    }
    synchronized (this) {
      if (path.equals(present) && !exists) {
        log.warn(
            "something outside Cairn has deleted {}; the next checkpoint begins a new journal",
            present);
        giveUpFile();
      }
      mayHaveOlderFiles &= !(path.equals(present) && deletes);
    }
  }

  /**
   * Deletes all journals up to this one, unless it has metadata that is in no file.
   *
   * @param published the ids of all completed checkpoints, which must have files
   */
  public void retire(JobState job, Set<Long> published) throws IOException {
    String end;
    long last;
    synchronized (this) {
      sum = sum.plus(JournalRecord.of(job.checkpoints()));
      if (sum.alive().entrySet().stream()
          .anyMatch(one -> one.getValue().hasMetadata() && !published.contains(one.getKey()))) {
        return;
      }
      giveUpFile();
      end = newPath();
      path = end;
      last = sum.last();
    }
    closeOldFiles();
    deleteBelow(end, job, last);
    synchronized (this) {
      mayHaveFiles &= !path.equals(end);
    }
  }

  /** The oldest file goes first, because a newer one may say that its checkpoints have ended. */
  private void deleteBelow(String end, JobState job, long last) throws IOException {
    // The state is of this term, so the files of each later term are above this name.
    String ofTerm = pathOf(job.lastCheckpoint().value(), Long.MAX_VALUE);
    for (BlobInfo old : store.list(directory)) {
      if (old.path().compareTo(end) < 0 && old.path().compareTo(ofTerm) < 0) {
        // This is the evidence if the leader's machine has been restored with its memory.
        if (lastIdIn(old.path()) > last) {
          throw new IOException(old.path() + " has checkpoints that the log lacks");
        }
        store.delete(old.path());
      }
    }
  }

  /** A journal that has been replaced is deleted even if it cannot be read. */
  private long lastIdIn(String replaced) {
    try {
      JournalRecord content = Journals.readOne(store, replaced);
      return content == null ? 0 : content.last();
    } catch (IOException e) {
      log.warn("{} cannot be read, but has been replaced: {}", replaced, e.getMessage());
      return 0;
    }
  }

  /** Closes the file at the end of a term. The next leader deletes it. */
  public void close() {
    synchronized (this) {
      giveUpFile();
    }
    closeOldFiles();
  }

  private void closeOldFiles() {
    for (OpenFile old = unclosed.poll(); old != null; old = unclosed.poll()) {
      old.abort();
    }
  }
}

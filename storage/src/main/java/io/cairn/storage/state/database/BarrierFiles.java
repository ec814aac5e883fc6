package io.cairn.storage.state.database;

import io.cairn.storage.state.compaction.Compactor;
import io.cairn.storage.state.compaction.SstFile;
import io.cairn.storage.state.value.CorruptStateException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Produces a set of files with exactly the content that a RocksDB database had at a checkpoint
 * barrier. One such operation is called a <i>collection</i>.
 *
 * <p>At the barrier, the task's thread freezes the memtables, so that later writes go to new
 * memtables. Another thread then waits until RocksDB has flushed the frozen memtables, and
 * hard-links the database's files into the snapshot directory.
 *
 * <p>The collection is <i>captured</i> once it has recorded the list of RocksDB's live files and
 * the current length of RocksDB's manifest file. Until then, {@link WritePressure} prevents RocksDB
 * from flushing the writes that were made after the barrier. Once the collection is captured,
 * flushing those writes is safe for two reasons. RocksDB only appends to a manifest, so the
 * recorded part does not change. Also, file deletion stays disabled until the recorded files have
 * been linked. That keeps the recorded manifest too, even if RocksDB begins a new one meanwhile.
 *
 * <p>RocksDB's own checkpoint feature is not suitable. It flushes all memtables first, so it would
 * include writes made after the barrier.
 *
 * <p>{@link #linkInto} may be called only once. The other methods are thread-safe.
 */
public final class BarrierFiles {

  /**
   * The interval for polling whether the flush has ended. Polling avoids the need for a callback
   * from one of RocksDB's native threads.
   */
  private static final long POLL_MILLIS = 1;

  /** The number of polls between two checks of whether RocksDB has failed. */
  private static final int POLLS_PER_PROBE = 64;

  /**
   * The maximum number of attempts to capture the collection. Each attempt makes two calls to
   * RocksDB. If a compaction ends between these calls, their results disagree and the attempt is
   * repeated.
   */
  private static final int MAX_CAPTURE_ATTEMPTS = 16;

  private static final String FROZEN = "rocksdb.num-immutable-mem-table";
  private static final String ERRORS = "rocksdb.background-errors";
  private static final String MANIFEST_PREFIX = "MANIFEST-";
  private static final String CURRENT = "CURRENT";

  private final RocksDB db;
  private final Path directory;
  private final @Nullable Compactor compactor;
  private final Step afterFlush;
  private final long lastSequence;
  private final long errorsBefore;

  // These fields are guarded by this object's lock.
  private boolean begun;
  private boolean cancelled;
  private boolean captured;
  private boolean released;

  private volatile long flushNanos;

  /** Work that begins when the memtables have been flushed, and that the collection waits for. */
  interface Step {
    Step NONE = () -> CompletableFuture.completedFuture(null);

    CompletableFuture<Void> begin() throws RocksDBException;
  }

  /**
   * Starts a collection that includes all writes so far. The task's thread must call this right
   * after it has frozen the memtables.
   *
   * @param directory the database's directory
   * @param compactor the database's compactor, or null if it has none
   */
  BarrierFiles(RocksDB db, Path directory, @Nullable Compactor compactor, Step afterFlush)
      throws RocksDBException {
    this.afterFlush = afterFlush;
    this.compactor = compactor;
    this.db = db;
    this.directory = directory;
    this.lastSequence = db.getLatestSequenceNumber();
    this.errorsBefore = db.getLongProperty(ERRORS);
  }

  /**
   * Creates the target directory and links the collection's files into it.
   *
   * @return the names of the additional files that are uploaded ahead; see {@link Compactor}
   * @throws CancellationException if the collection was cancelled
   * @throws CorruptStateException if RocksDB reports that its files are damaged
   * @throws IOException on any other failure. The database is not affected.
   */
  public Set<String> linkInto(Path target) throws IOException {
    begin();
    try {
      long begun = System.nanoTime();
      awaitFlushed();
      flushNanos = System.nanoTime() - begun;
      for (CompletableFuture<Void> step = afterFlush.begin(); !step.isDone(); ) {
        pause();
      }
      db.disableFileDeletions();
      try {
        RocksDB.LiveFiles live = capture();
        setCaptured();
        return link(live, target);
      } finally {
        db.enableFileDeletions();
      }
    } catch (RocksDBException e) {
      throw failure("cannot take a snapshot into " + target, e);
    } finally {
      release();
    }
  }

  /**
   * Converts a RocksDB error into an IOException. If the error reports damaged files, the result is
   * a {@link CorruptStateException}.
   */
  public static IOException failure(String what, RocksDBException e) {
    String shown = what + ": " + e.getMessage();
    boolean damaged = e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption;
    return damaged ? new CorruptStateException(shown, e) : new IOException(shown, e);
  }

  public long flushNanos() {
    return flushNanos;
  }

  synchronized boolean isCaptured() {
    return captured;
  }

  /**
   * Waits until the collection has been captured, has failed or has been cancelled. Once this
   * method returns, the writes that were made after the barrier may be flushed.
   */
  synchronized void awaitCaptured() throws InterruptedException {
    while (!captured) {
      wait();
    }
  }

  /** Cancels the collection, unless it is already complete. */
  public synchronized void cancel() {
    cancelled = true;
    if (!begun && !released) {
      release();
    }
    notifyAll();
  }

  /**
   * Waits until the collection no longer uses the database. After {@link #cancel}, this takes a few
   * milliseconds. An interrupt does not end the wait, because the caller closes the database next.
   */
  synchronized void awaitReleased() {
    boolean interrupted = false;
    while (!released) {
      try {
        wait();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void begin() {
    if (begun) {
      throw new IllegalStateException("the snapshot of " + directory + " has already been started");
    }
    checkNotCancelled();
    begun = true;
  }

  private synchronized void setCaptured() {
    captured = true;
    notifyAll();
  }

  private synchronized void release() {
    captured = true;
    released = true;
    if (compactor != null) {
      compactor.cutEnded();
    }
    notifyAll();
  }

  private synchronized void checkNotCancelled() {
    if (cancelled) {
      throw new CancellationException("the snapshot of " + directory + " was cancelled");
    }
  }

  private void awaitFlushed() throws IOException, RocksDBException {
    for (int polls = 1; db.getAggregatedLongProperty(FROZEN) > 0; polls++) {
      if (db.getLongProperty(ERRORS) > errorsBefore) {
        probe();
        throw new IOException(
            "RocksDB could not flush its memtables to " + directory + ", see its LOG");
      }
      if (polls % POLLS_PER_PROBE == 0) {
        probe();
      }
      pause();
    }
    checkNotCancelled();
  }

  @SuppressWarnings("WaitNotInLoop") // The callers have the loops.
  private synchronized void pause() throws InterruptedIOException {
    checkNotCancelled();
    try {
      wait(POLL_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while taking a snapshot of " + directory);
    }
  }

  /**
   * Checks whether RocksDB has failed, by writing an empty batch. If a real write would fail, this
   * method throws the same error. It does not wait if RocksDB is stalling writes.
   */
  private void probe() throws RocksDBException {
    try (WriteOptions noStall = new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
        WriteBatch nothing = new WriteBatch()) {
      db.write(noStall, nothing);
    } catch (RocksDBException e) {
      boolean stalled = e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete;
      if (!stalled) {
        throw e;
      }
    }
  }

  /**
   * Returns the current live files, after checking that none of them contains a write that was made
   * after the barrier.
   */
  private RocksDB.LiveFiles capture() throws IOException, RocksDBException {
    for (int i = 0; i < MAX_CAPTURE_ATTEMPTS; i++) {
      checkNotCancelled();
      List<LiveFileMetaData> described = db.getLiveFilesMetaData();
      RocksDB.LiveFiles live = db.getLiveFiles(false);
      Set<String> known = new HashSet<>();
      Set<String> newer = new HashSet<>();
      for (LiveFileMetaData file : described) {
        known.add(plain(file.fileName()));
        if (file.largestSeqno() > lastSequence) {
          newer.add(plain(file.fileName()));
        }
      }
      List<String> tables =
          live.files.stream()
              .map(BarrierFiles::plain)
              .filter(name -> name.endsWith(SstFile.SUFFIX))
              .toList();
      if (tables.stream().anyMatch(newer::contains)) {
        throw new IOException(
            "RocksDB has written " + newer + " in " + directory + " too early for a snapshot");
      }
      if (known.containsAll(tables)) {
        return live;
      }
    }
    throw new IOException("the files in " + directory + " change too fast for a snapshot");
  }

  private Set<String> link(RocksDB.LiveFiles live, Path target) throws IOException {
    Files.createDirectory(target);
    for (String file : live.files) {
      String name = plain(file);
      checkNotCancelled();
      if (name.endsWith(SstFile.SUFFIX)) {
        Files.createLink(target.resolve(name), directory.resolve(name));
      } else if (name.startsWith(MANIFEST_PREFIX)) {
        copy(directory.resolve(name), target.resolve(name), live.manifestFileSize);
        // A CURRENT file holds the name of the manifest to use. Write a new one instead of copying
        // the database's file, which may already name a newer manifest.
        byte[] current = (name + "\n").getBytes(StandardCharsets.US_ASCII);
        Files.write(target.resolve(CURRENT), current);
      }
    }
    Set<String> linked = live.files.stream().map(BarrierFiles::plain).collect(Collectors.toSet());
    return compactor == null ? Set.of() : compactor.linkAhead(target, linked);
  }

  /** Copies the first {@code length} bytes of an append-only file. */
  private static void copy(Path from, Path to, long length) throws IOException {
    try (FileChannel in = FileChannel.open(from, StandardOpenOption.READ);
        FileChannel out =
            FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (long at = 0; at < length; ) {
        long copied = in.transferTo(at, length - at, out);
        if (copied <= 0) {
          throw new EOFException(from + " ends at " + at + " instead of " + length);
        }
        at += copied;
      }
    }
  }

  /** Removes the leading slash from a file name that RocksDB has returned. */
  private static String plain(String name) {
    return name.startsWith("/") ? name.substring(1) : name;
  }
}

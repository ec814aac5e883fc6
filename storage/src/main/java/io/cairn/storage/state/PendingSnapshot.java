package io.cairn.storage.state;

import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.state.changelog.KeyedFiles;
import io.cairn.storage.state.value.Inventory;
import io.cairn.storage.state.value.SnapshotRecycler;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a {@link KeyedStateStore} that has begun but is not complete. It contains the state
 * as it was when the snapshot began, regardless of later writes.
 *
 * <p>The caller must eventually finish or cancel the snapshot. Until then, the store accepts only a
 * limited amount of written data. At that limit, it blocks the writing thread.
 *
 * <p>{@link #finish} may be called only once. Any thread may call {@link #cancel}.
 */
public final class PendingSnapshot {

  private final Path directory;
  private final byte[] operatorState;
  private final @Nullable KeyedFiles keyed;
  private final Inventory inventory;
  private final UUID writer;
  private volatile @Nullable SnapshotRecycler recycler;

  // These fields are guarded by this object's lock.
  private boolean begun;
  private boolean cancelled;
  private boolean over;

  PendingSnapshot(
      Path directory,
      byte[] operatorState,
      @Nullable KeyedFiles keyed,
      Inventory inventory,
      UUID writer) {
    this.inventory = inventory;
    this.directory = directory;
    this.operatorState = operatorState;
    this.keyed = keyed;
    this.writer = writer;
  }

  /**
   * Completes the snapshot. If the barrier has flushed, it waits until that flush has ended. It
   * hard-links the database's files into the snapshot directory. It then computes the checksums of
   * the new files, and writes a list of all files in the snapshot.
   *
   * <p>The snapshot survives a power loss only after {@link LocalSnapshot#sync}. On any failure,
   * this method tries to delete the snapshot directory.
   *
   * @throws CancellationException if the snapshot was cancelled or the store was closed
   * @throws CorruptStateException if RocksDB reports that its files are damaged
   * @throws IOException on any other failure. The store loses no data and remains usable.
   */
  public LocalSnapshot finish() throws IOException {
    begin();
    boolean made = false;
    boolean complete = false;
    try {
      if (keyed == null) {
        Files.createDirectory(directory);
      }
      made = true;
      LocalSnapshot snapshot = write();
      complete = true;
      return snapshot;
    } finally {
      if (made && !complete) {
        discard();
      }
      setOver();
    }
  }

  /**
   * Works like {@link #finish}, but a snapshot that is small enough is returned in memory instead
   * of being written to disk. The caller is responsible for making such a snapshot durable.
   */
  public LocalSnapshot finishSmallInMemory() throws IOException {
    if (keyed != null || operatorState.length > LocalSnapshot.MAX_BYTES_IN_MEMORY) {
      return finish();
    }
    begin();
    setOver();
    checkNotCancelled();
    return LocalSnapshot.inMemory(directory, Bytes.copyOf(operatorState));
  }

  /**
   * Returns how long {@link #finish} waited for RocksDB to flush the memtables. The result is 0 if
   * {@code finish} has not been called yet, or if the snapshot has no RocksDB files.
   */
  public long flushNanos() {
    return keyed == null ? 0 : keyed.flushNanos();
  }

  /** Returns the recycler of a finished snapshot, or null unless it continues a changelog. */
  public @Nullable SnapshotRecycler recycler() {
    return recycler;
  }

  /**
   * Cancels the snapshot unless it is complete. If a call to {@link #finish} is in progress, that
   * call soon throws an exception.
   */
  public void cancel() {
    synchronized (this) {
      cancelled = true;
      if (!begun) {
        over = true;
      }
      notifyAll();
    }
    if (keyed != null) {
      keyed.cancel();
    }
  }

  /** Waits until the snapshot has finished, failed or been cancelled. */
  synchronized void awaitOver() throws InterruptedIOException {
    try {
      while (!over) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the snapshot " + directory);
    }
  }

  private LocalSnapshot write() throws IOException {
    checkNotCancelled();
    List<SnapshotFile> files = new ArrayList<>();
    List<SnapshotFile> ahead = new ArrayList<>();
    if (keyed != null) {
      KeyedFiles.Linked linked = keyed.linkInto(directory, this::checkNotCancelled);
      files.addAll(linked.needed());
      ahead.addAll(linked.ahead());
      recycler = linked.recycler();
      files.add(LocalSnapshot.write(directory, Inventory.FILE, writer, inventory.seal()));
    }
    files.add(LocalSnapshot.write(directory, LocalSnapshot.TASK_STATE_FILE, writer, operatorState));
    if (!ahead.isEmpty()) {
      files.add(LocalSnapshot.write(directory, LocalSnapshot.AHEAD_MARKER, writer, new byte[0]));
      files.addAll(ahead);
    }
    checkNotCancelled();
    LocalSnapshot snapshot = new LocalSnapshot(directory, files);
    snapshot.writeListUnsynced();
    return snapshot;
  }

  private synchronized void begin() {
    if (begun) {
      throw new IllegalStateException("the snapshot " + directory + " has already been started");
    }
    begun = true;
  }

  private synchronized void checkNotCancelled() {
    if (cancelled) {
      throw new CancellationException("the snapshot " + directory + " was cancelled");
    }
  }

  private synchronized void setOver() {
    over = true;
    notifyAll();
  }

  /**
   * Tries to delete the incomplete snapshot, because its hard links would keep disk space in use.
   * If the deletion fails, the leftover directory cannot be mistaken for a complete snapshot,
   * because it lacks the list of files.
   */
  private void discard() {
    try (Stream<Path> found = Files.walk(directory)) {
      for (Path path : found.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException | java.io.UncheckedIOException e) {
      // Ignored, so that the caller sees the original failure.
    }
  }
}

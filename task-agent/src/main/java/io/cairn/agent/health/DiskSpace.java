package io.cairn.agent.health;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the agent's disk is full or was full recently. When tasks fail because the disk is
 * full, their files are deleted, so the disk would look usable again at once. A full disk is
 * therefore remembered for a while, and the leader places tasks on other agents if it can. This
 * class is thread-safe.
 */
public final class DiskSpace {
  private static final Logger log = LoggerFactory.getLogger(DiskSpace.class);

  /**
   * A disk counts as full if its free space is less than this number of bytes, and also less than a
   * twentieth of the disk's size.
   */
  static final long LEAST_BYTES = 1L << 30;

  private static final int LEAST_FRACTION = 20;

  /**
   * How long a full disk is remembered. This is longer than a job needs to restart and fill the
   * disk again.
   */
  static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** Reports the free and the total space of a disk, in bytes. */
  interface Disk {
    long free() throws IOException;

    long total() throws IOException;
  }

  private final Disk disk;
  private final LongSupplier nanoClock;
  private final AtomicBoolean looking = new AtomicBoolean();
  private volatile boolean known;
  private volatile long fullNanos;

  DiskSpace(Disk disk, LongSupplier nanoClock) {
    this.disk = disk;
    this.nanoClock = nanoClock;
  }

  /** Returns the free space below which a disk of this size counts as full. */
  static long leastBytes(long totalBytes) {
    return Math.min(LEAST_BYTES, totalBytes / LEAST_FRACTION);
  }

  /** Creates a tracker for the disk that holds this directory. */
  public static DiskSpace of(Path directory) throws IOException {
    FileStore store = Files.getFileStore(directory);
    return new DiskSpace(
        new Disk() {
          @Override
          public long free() throws IOException {
            return store.getUsableSpace();
          }

          @Override
          public long total() throws IOException {
            return store.getTotalSpace();
          }
        },
        System::nanoTime);
  }

  /**
   * Checks the free space. The disk may hang, so the method returns at once if another check is
   * still running.
   */
  public void look() {
    if (!looking.compareAndSet(false, true)) {
      return;
    }
    try {
      if (disk.free() < leastBytes(disk.total())) {
        if (!isFull()) {
          log.warn(
              "the disk is nearly full; new tasks are placed on other agents if those have"
                  + " free slots");
        }
        fullNanos = nanoClock.getAsLong();
        known = true;
      }
    } catch (IOException e) {
      // if the disk is broken, the tasks will fail and report it
      log.debug("cannot read the free disk space", e);
    } finally {
      looking.set(false);
    }
  }

  /**
   * Returns whether the disk has at least twice the space below which it counts as full. Copies of
   * other agents' snapshots stop growing there, so that they never fill the disk.
   */
  public boolean hasRoomForCopies() {
    try {
      return disk.free() >= 2 * leastBytes(disk.total());
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns whether the disk is full or was full recently. It never blocks. */
  public boolean isFull() {
    return known && nanoClock.getAsLong() - fullNanos < REMEMBERED_NANOS;
  }
}

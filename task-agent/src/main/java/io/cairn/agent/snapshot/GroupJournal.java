package io.cairn.agent.snapshot;

import io.cairn.storage.snapshot.DurableFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An append-only file for the small snapshots of many tasks. It uses group commit: all threads that
 * wait for the disk at the same time share one sync. This class is thread-safe.
 *
 * <p>After a failed write, the content of the file is unknown, so all further writes are refused.
 *
 * <p>Writes hold this object's lock. A sync runs without the lock, in one thread at a time. The
 * file is not accessed through a {@code FileChannel}, because an interrupt of one thread would
 * close the channel for all threads.
 */
final class GroupJournal {

  private final Path path;

  // These fields are guarded by this object's lock.
  private @Nullable RandomAccessFile file;
  private long end;
  private long durable;
  private boolean syncing;
  private boolean named;
  private @Nullable IOException failure;
  private boolean deleted;

  /**
   * Creates a journal that continues an existing file. It keeps the first {@code end} bytes,
   * discards the rest, and appends from there. An {@code end} of 0 starts a new file.
   */
  GroupJournal(Path path, long end) {
    this.path = path;
    this.end = end;
    this.durable = end;
    this.named = end > 0;
  }

  Path path() {
    return path;
  }

  synchronized boolean hasFailed() {
    return failure != null;
  }

  /**
   * Appends bytes, and waits until they are durable.
   *
   * @return the offset at which they begin
   * @throws IOException if it is not certain that the bytes are durable; after a disk error, the
   *     journal refuses all further writes
   */
  long append(byte[] bytes) throws IOException {
    long begin = write(bytes);
    long wanted = begin + bytes.length;
    while (true) {
      long target;
      RandomAccessFile open;
      boolean first;
      synchronized (this) {
        awaitSync(wanted);
        check();
        if (durable >= wanted) {
          return begin;
        }
        syncing = true;
        target = end;
        open = open();
        first = !named;
      }
      sync(open, target, first);
    }
  }

  /** Appends bytes without a sync. They survive a kill of this process, but not a power loss. */
  synchronized long write(byte[] bytes) throws IOException {
    check();
    try {
      long begin = end;
      open().write(bytes);
      end += bytes.length;
      return begin;
    } catch (IOException e) {
      failure = e;
      notifyAll();
      throw e;
    }
  }

  /** Reads bytes that have been appended. */
  synchronized byte[] read(long begin, int length) throws IOException {
    if (deleted) {
      throw new EOFException(path + " was deleted");
    }
    byte[] bytes = new byte[length];
    RandomAccessFile open = open();
    open.seek(begin);
    open.readFully(bytes);
    open.seek(end);
    return bytes;
  }

  /** Closes and deletes the file. */
  synchronized void delete() throws IOException {
    deleted = true;
    if (failure == null) {
      failure = new IOException(path + " was deleted");
    }
    notifyAll();
    try {
      if (file != null) {
        file.close();
      }
    } finally {
      Files.deleteIfExists(path);
    }
  }

  private void sync(RandomAccessFile open, long target, boolean first) {
    IOException failed = null;
    try {
      open.getFD().sync();
      if (first) {
        Path directory = path.toAbsolutePath().getParent();
        if (directory != null) {
          DurableFiles.syncDirectory(directory);
        }
      }
    } catch (IOException e) {
      failed = e;
    }
    synchronized (this) {
      syncing = false;
      if (failed == null) {
        named = true;
        durable = Math.max(durable, target);
      } else if (failure == null) {
        failure = failed;
      }
      notifyAll();
    }
  }

  private synchronized void awaitSync(long wanted) throws InterruptedIOException {
    try {
      while (syncing && durable < wanted && failure == null) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for " + path);
    }
  }

  private synchronized void check() throws IOException {
    if (failure != null) {
      throw new IOException("cannot write " + path + ": " + failure.getMessage(), failure);
    }
  }

  private synchronized RandomAccessFile open() throws IOException {
    RandomAccessFile open = file;
    if (open == null) {
      open = new RandomAccessFile(path.toFile(), "rw");
      file = open;
      open.setLength(end);
      open.seek(end);
    }
    return open;
  }
}

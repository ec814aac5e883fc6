package io.cairn.agent.snapshot;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An append-only file for the small snapshots of many tasks. This class is thread-safe.
 *
 * <p>After a failed write, the content of the file is unknown, so all further writes are refused.
 *
 * <p>The file is not accessed through a {@code FileChannel}, because an interrupt of one thread
 * would close the channel for all threads.
 */
final class GroupReceipts {

  private final Path path;

  // These fields are guarded by this object's lock.
  private @Nullable RandomAccessFile file;
  private long end;
  private @Nullable IOException failure;
  private boolean deleted;

  /**
   * Creates a writer that continues an existing file. It keeps the first {@code end} bytes,
   * discards the rest, and appends from there. An {@code end} of 0 starts a new file.
   */
  GroupReceipts(Path path, long end) {
    this.path = path;
    this.end = end;
  }

  Path path() {
    return path;
  }

  synchronized boolean hasFailed() {
    return failure != null;
  }

  /**
   * Appends bytes without a sync. They survive a kill of this process, but not a power loss.
   *
   * @return the offset at which they begin
   */
  synchronized long append(byte[] bytes) throws IOException {
    check();
    try {
      long begin = end;
      open().write(bytes);
      end += bytes.length;
      return begin;
    } catch (IOException e) {
      failure = e;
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
    try {
      if (file != null) {
        file.close();
      }
    } finally {
      Files.deleteIfExists(path);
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

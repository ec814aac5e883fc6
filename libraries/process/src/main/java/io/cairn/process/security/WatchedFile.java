package io.cairn.process.security;

import io.cairn.process.threads.Repeated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the parsed content of a small file of tokens or secrets, and reloads it when the file
 * changes. Its readers check for changes at most once a second, unless a thread does that for them.
 * This class is thread-safe.
 *
 * <p>If the changed file is unreadable or invalid, the previous content stays in effect and one
 * warning is logged. This way, a typing error in the file neither locks all users out nor lets in
 * users whose access was revoked earlier.
 *
 * @param <T> the type of the parsed content, which must be immutable
 */
final class WatchedFile<T> {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedFile.class);
  private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Path file;
  private final Reader<T> reader;
  private final LongSupplier nanoClock;
  private volatile T content;
  private volatile boolean followed;
  private Stamp stamp;
  private @Nullable Stamp complained;
  private long checkedNanos;

  /** Parses the file. */
  interface Reader<T> {
    /**
     * Returns the file's content. The message of any exception is shown to the user and must name
     * the file.
     */
    T read(Path file) throws IOException;
  }

  /**
   * The file attributes that are compared to detect a change. The key is the file system's
   * identifier of the file, such as its inode. It changes when the file is replaced.
   */
  private record Stamp(FileTime modified, long size, @Nullable Object key) {
    static final Stamp NONE = new Stamp(FileTime.fromMillis(0), -1, null);

    static Stamp of(Path file) {
      try {
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        return new Stamp(now.lastModifiedTime(), now.size(), now.fileKey());
      } catch (IOException missing) {
        return NONE;
      }
    }
  }

  /** Reads the file for the first time. */
  WatchedFile(Path file, Reader<T> reader, LongSupplier nanoClock) throws IOException {
    this.file = file;
    this.reader = reader;
    this.nanoClock = nanoClock;
    // Take the stamp first, so that a change during the read is noticed later.
    this.stamp = Stamp.of(file);
    this.content = reader.read(file);
    this.checkedNanos = nanoClock.getAsLong();
  }

  /** Starts a thread that checks the file, so that readers never wait for its disk from now on. */
  Repeated.Running follow() {
    followed = true;
    long millis = TimeUnit.NANOSECONDS.toMillis(CHECK_NANOS) / 2;
    return new Repeated("read " + file, this::look).start("security-file", 0, millis);
  }

  /** Returns the content, which is at most one second out of date while the disk answers. */
  T current() {
    if (!followed) {
      lookIfDue();
    }
    return content;
  }

  private synchronized void lookIfDue() {
    long now = nanoClock.getAsLong();
    if (now - checkedNanos >= CHECK_NANOS) {
      checkedNanos = now;
      look();
    }
  }

  private synchronized void look() {
    Stamp seen = Stamp.of(file);
    if (seen.equals(stamp)) {
      return;
    }
    try {
      content = reader.read(file);
      stamp = seen;
      complained = null;
      LOG.info("{} has changed, and was read again", file);
    } catch (IOException e) {
      // Keep the old stamp, so that the next check reads the file again. The failure may be due to
      // the file's permissions, and fixing those would not change the stamp.
      if (!seen.equals(complained)) {
        complained = seen;
        LOG.warn("the previous content of {} stays in effect: {}", file, e.getMessage());
      }
    }
  }
}

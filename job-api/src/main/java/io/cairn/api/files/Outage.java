package io.cairn.api.files;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks since when and why an input cannot be read. Of the task's thread. */
final class Outage {
  private static final Logger log = LoggerFactory.getLogger(Outage.class);

  /** After so long the task fails, so that a new attempt can try with new connections. */
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final String called;
  private @Nullable String reason;
  private long sinceNanos;

  /**
   * @param called the input, in messages
   */
  Outage(String called) {
    this.called = called;
  }

  /**
   * Notes a failed try. A missing directory is waited for without a limit, as no restart helps.
   *
   * @throws IOException if the store has failed for ten minutes
   */
  void failed(Throwable why, long now) throws IOException {
    boolean missing = why instanceof NoSuchFileException;
    String told = missing ? "the directory is missing; mount or create it" : reasonOf(why);
    if (reason == null) {
      log.warn("{} cannot be read now; trying again: {}", called, told);
      sinceNanos = now;
    }
    reason = told;
    if (!missing && now - sinceNanos > PATIENCE_NANOS) {
      throw new IOException(called + " cannot be read: " + told, why);
    }
  }

  /** Notes a successful try. */
  void end() {
    reason = null;
  }

  boolean lasts() {
    return reason != null;
  }

  /** See {@link io.cairn.api.Source#inputTrouble}. */
  Optional<String> trouble(long now) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(now - sinceNanos);
    return Optional.ofNullable(reason)
        .map(why -> called + " has been unreadable for " + seconds + " s: " + why);
  }

  /** The first line of an error. The JDK's errors of files often give only the file's name. */
  static String reasonOf(Throwable why) {
    String message = why.getMessage();
    if (message == null || (why instanceof FileSystemException file && file.getReason() == null)) {
      return why.getClass().getSimpleName() + (message == null ? "" : ": " + message);
    }
    return message.lines().findFirst().orElse("");
  }
}

package io.cairn.api.files;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks since when and why a source's input cannot be read. Only the task's thread may use this
 * class.
 */
final class Outage {
  private static final Logger log = LoggerFactory.getLogger(Outage.class);

  /**
   * The task fails when an outage has lasted this long, so that it restarts with new connections.
   */
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final String displayName;
  private @Nullable String reason;
  private long sinceNanos;

  /** Creates a tracker for an input. The name is used in log and error messages. */
  Outage(String displayName) {
    this.displayName = displayName;
  }

  /**
   * Records a failed read. A missing directory never fails the task, because a restart cannot help.
   *
   * @throws IOException if the store has been failing for ten minutes
   */
  void failed(Throwable why, long now) throws IOException {
    boolean missing = why instanceof NoSuchFileException;
    String description = missing ? "the directory is missing; mount or create it" : reasonOf(why);
    if (reason == null) {
      log.warn("{} cannot be read now; trying again: {}", displayName, description);
      sinceNanos = now;
    }
    reason = description;
    if (!missing && now - sinceNanos > PATIENCE_NANOS) {
      throw new IOException(displayName + " cannot be read: " + description, why);
    }
  }

  /** Records a successful read, which ends the outage. */
  void end() {
    reason = null;
  }

  boolean lasts() {
    return reason != null;
  }

  /** Returns a problem for {@link io.cairn.api.Source#inputTrouble}, if there is an outage. */
  Optional<String> trouble(long now) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(now - sinceNanos);
    return Optional.ofNullable(reason)
        .map(why -> displayName + " has been unreadable for " + seconds + " s: " + why);
  }

  /**
   * Returns the first line of an error's message. The JDK's file errors often have only a file name
   * as their message. For those errors, the name of the exception's class is added.
   */
  static String reasonOf(Throwable why) {
    String message = why.getMessage();
    if (message == null || (why instanceof FileSystemException file && file.getReason() == null)) {
      return why.getClass().getSimpleName() + (message == null ? "" : ": " + message);
    }
    return message.lines().findFirst().orElse("");
  }
}

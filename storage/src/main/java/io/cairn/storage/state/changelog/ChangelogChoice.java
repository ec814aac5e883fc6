package io.cairn.storage.state.changelog;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether a task keeps a {@link Changelog}. That pays only if barriers are frequent and the
 * changes between them are small. Any other task would write and upload each change once more, for
 * a gain that nobody notices. This class is not thread-safe.
 */
final class ChangelogChoice {
  /** Barriers are frequent below this distance. Those of an interval of one second are not. */
  private static final long FREQUENT_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

  /** This many barriers in a row change the choice, so that one early or late barrier does not. */
  private static final int STREAK = 3;

  private final long maxBytes;
  private boolean seen;
  private long lastNanos;
  private boolean logs;
  private int against;

  ChangelogChoice(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Takes a barrier with the size of the changes before it, and returns the choice. */
  boolean atBarrier(long nowNanos, long bytes) {
    boolean frequent = seen && nowNanos - lastNanos < FREQUENT_NANOS;
    seen = true;
    lastNanos = nowNanos;
    // Logging begins at half of the limit, so that a task near the limit does not keep switching.
    boolean pays = frequent && bytes <= (logs ? maxBytes : maxBytes / 2);
    against = pays == logs ? 0 : against + 1;
    if (against == STREAK) {
      logs = pays;
      against = 0;
    }
    return logs;
  }
}

package io.cairn.api;

/**
 * Holds the timestamp of the record that a task is processing. The records that the task emits
 * inherit this timestamp. Each task has one instance, and only the task's thread may use it.
 *
 * <p>The runtime sets the timestamp before each record and each timer, but only if the task's
 * operator or a downstream operator needs it. A built-in operator sets it before emitting a result
 * that has a different timestamp.
 */
@Internal
public final class RecordTimestamp {
  private long millis = Long.MIN_VALUE;

  /** Returns the timestamp in milliseconds since 1970. */
  public long get() {
    return millis;
  }

  public void set(long timestampMillis) {
    millis = timestampMillis;
  }
}

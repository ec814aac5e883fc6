package io.cairn.api;

/**
 * The timestamp of the record that a task is processing, which the records that it emits inherit.
 * Each task has one, and only the task's thread may use it.
 *
 * <p>The runtime sets it before each record and each timer, but only in tasks whose operator or a
 * later one needs it. A built-in operator sets it before it emits a result with another timestamp.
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

package io.cairn.api;

/**
 * Gives built-in operators the current watermark, in milliseconds since 1970. A watermark is {@link
 * Long#MIN_VALUE} until the first one arrives, and {@link Long#MAX_VALUE} after the input has
 * ended.
 *
 * <p>An operator must request the clock in {@code open}. Only the task's thread may use it.
 */
@Internal
public interface EventClock {

  /**
   * Returns the watermark of the current key. A record with an older timestamp is late. After a
   * rescale, the key may come from a task that was further ahead, so this watermark may be ahead of
   * {@link #passed} for a while.
   */
  long lateBefore();

  /**
   * Returns the watermark of the whole task. A record with an older timestamp is late, whatever its
   * key is. All timers before this watermark have fired.
   */
  long passed();

  /** Returns the watermark of the second input alone, for an operator that reads two streams. */
  long passedInOther();

  /**
   * Returns whether a watermark is a real time, and not the value for "unknown" or for the end of
   * the input.
   */
  static boolean isKnown(long time) {
    return time > Long.MIN_VALUE + 1 && time < Long.MAX_VALUE;
  }
}

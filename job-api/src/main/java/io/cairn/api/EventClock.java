package io.cairn.api;

/**
 * How far the time of the stream has come, in milliseconds since 1970. Asked for in {@code open};
 * of the task's thread only. Before anything is known it is {@link Long#MIN_VALUE}, and once the
 * input has ended {@link Long#MAX_VALUE}.
 */
@Internal
public interface EventClock {

  /** A record of the current key that is older is late. */
  long lateBefore();

  /**
   * No task will see an older record that is not late, of any key, and timers before it have fired.
   */
  long passed();

  /** How far the second of two streams has come that the operator reads, alone. */
  long passedInOther();

  /** Whether a time is known, and has not ended. */
  static boolean isKnown(long time) {
    return time > Long.MIN_VALUE + 1 && time < Long.MAX_VALUE;
  }
}

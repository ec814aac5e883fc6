package io.cairn.agent.task;

/**
 * Defines the special values of a watermark, and of the time as of which an input is idle. An
 * ordinary watermark is a time in milliseconds since 1970, and says that no older record is
 * expected any more.
 */
final class WatermarkValues {
  /** The watermark of an input that has not produced one yet. The receiver waits for the input. */
  static final long UNKNOWN = Long.MIN_VALUE;

  /**
   * Replaces the watermark at format levels that have no idle markers. It says that the sender is
   * idle until it sends a watermark again.
   */
  static final long IDLE_WITHOUT_PROOF = Long.MIN_VALUE + 1;

  /** The final watermark, which says that the input has ended. */
  static final long END = Long.MAX_VALUE;

  /** The "idle as of" value of an input that is not idle. */
  static final long ACTIVE = Long.MIN_VALUE;

  /**
   * The "idle as of" value of an input that has sent {@link #IDLE_WITHOUT_PROOF}. Such an input
   * counts as idle until it sends a watermark again.
   */
  static final long UNTIL_FURTHER_NOTICE = Long.MAX_VALUE;

  private WatermarkValues() {}

  /** Returns whether the value is an ordinary watermark or the final one. */
  static boolean isKnown(long time) {
    return time > IDLE_WITHOUT_PROOF;
  }
}

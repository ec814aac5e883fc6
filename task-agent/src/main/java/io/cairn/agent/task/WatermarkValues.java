package io.cairn.agent.task;

/**
 * The special values of a watermark, and of the time as of which an input is idle. Otherwise a
 * watermark is milliseconds since 1970, and its sender promises that no older record will follow.
 */
final class WatermarkValues {
  /** A watermark that promises nothing: its receiver waits. */
  static final long UNKNOWN = Long.MIN_VALUE;

  /**
   * Sent instead of a watermark where the format level has no element for idleness: the sender is
   * idle until it sends a watermark again.
   */
  static final long SILENT = Long.MIN_VALUE + 1;

  /** The final watermark: the input has ended. */
  static final long END = Long.MAX_VALUE;

  /** Instead of the time as of which an input is idle: it is not idle. */
  static final long ACTIVE = Long.MIN_VALUE;

  /** Instead of the time as of which an input is idle: it has sent {@link #SILENT}. */
  static final long UNTIL_FURTHER_NOTICE = Long.MAX_VALUE;

  private WatermarkValues() {}

  /** Whether it is a time, or the end of it. */
  static boolean isKnown(long time) {
    return time > SILENT;
  }
}

package io.cairn.agent.task.time;

/**
 * Defines the special values of a watermark and of an "idle as of" time.
 *
 * <p>An ordinary watermark is a time in milliseconds since 1970, and says that no older record is
 * expected any more. An ordinary "idle as of" time is the moment at which an input last found
 * nothing to read. A sender reports that time in a channel element called an idle marker.
 */
public final class WatermarkValues {
  /** The watermark of an input that has not produced one yet. The receiver waits for the input. */
  public static final long UNKNOWN = Long.MIN_VALUE;

  /**
   * The value that is sent instead of a watermark while the cluster may have old agents that do not
   * know idle markers. It says that the sender is idle until it sends a watermark again.
   */
  public static final long IDLE_WITHOUT_PROOF = Long.MIN_VALUE + 1;

  /** The final watermark, which says that the input has ended. */
  public static final long END = Long.MAX_VALUE;

  /** The "idle as of" value of an input that is not idle. */
  public static final long ACTIVE = Long.MIN_VALUE;

  /**
   * The "idle as of" value of an input that has sent {@link #IDLE_WITHOUT_PROOF}. Such an input
   * counts as idle until it sends a watermark again.
   */
  public static final long UNTIL_FURTHER_NOTICE = Long.MAX_VALUE;

  private WatermarkValues() {}

  /** Returns whether the value is an ordinary watermark or the final one. */
  public static boolean isKnown(long time) {
    return time > IDLE_WITHOUT_PROOF;
  }
}

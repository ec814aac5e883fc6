package io.cairn.agent.task.time;

/**
 * Monitoring data about an operator chain: its watermark, and the input that holds this watermark
 * back.
 *
 * @param millis the watermark, in milliseconds since 1970. {@link Long#MIN_VALUE} means that there
 *     is no watermark yet. {@code Long.MIN_VALUE + 1} means that the chain is idle and has no
 *     watermark yet. {@link Long#MAX_VALUE} means that the input has ended.
 * @param port the input channel that holds the watermark back, or -1 if the chain begins with a
 *     source
 * @param split the source's split that holds the watermark back; empty if the chain has no source,
 *     or the source does not name its splits
 * @param idle whether all input of the chain is idle
 * @param maxAheadMillis how far the job allows a timestamp to be ahead of the wall clock. {@link
 *     Long#MAX_VALUE} means that there is no limit. That value is also used if the chain begins
 *     with a sink, because a sink does not know the limit.
 */
public record ChainWatermark(
    long millis, int port, String split, boolean idle, long maxAheadMillis) {
  /** Creates the watermark of a chain that is active and has no limit for timestamps. */
  public ChainWatermark(long millis, int port, String split) {
    this(millis, port, split, false, Long.MAX_VALUE);
  }

  /** Returns whether {@link #millis} is a point in time rather than one of the special values. */
  public boolean isTime() {
    return WatermarkValues.isKnown(millis) && millis != WatermarkValues.END;
  }
}

package io.cairn.agent.task.time;

/** The latest watermark and idle status that the sender of one input channel has reported. */
public final class ReportedWatermark implements WatermarkCombiner.Input {
  private long watermark = WatermarkValues.UNKNOWN;
  private long idleAsOf = WatermarkValues.ACTIVE;
  private boolean ended;

  /**
   * Registers a watermark from the sender. This also marks the sender as active, unless the value
   * is {@link WatermarkValues#IDLE_WITHOUT_PROOF}.
   */
  public void watermark(long millis) {
    idleAsOf =
        millis == WatermarkValues.IDLE_WITHOUT_PROOF
            ? WatermarkValues.UNTIL_FURTHER_NOTICE
            : WatermarkValues.ACTIVE;
    if (millis == WatermarkValues.END) {
      ended = true;
    } else if (WatermarkValues.isKnown(millis)) {
      watermark = Math.max(watermark, millis);
    }
  }

  @Override
  public long watermark() {
    return watermark;
  }

  /** Notes that the sender had nothing to read at the given time, in milliseconds since 1970. */
  public void idleAsOf(long wallMillis) {
    idleAsOf = wallMillis;
  }

  @Override
  public long idleAsOf() {
    return idleAsOf;
  }

  @Override
  public boolean hasEnded() {
    return ended;
  }
}

package io.cairn.agent.task;

/** What the sender of a channel last said about its watermark and its idleness. */
final class ReportedWatermark implements WatermarkCombiner.Input {
  private long watermark = WatermarkValues.UNKNOWN;
  private long idleAsOf = WatermarkValues.ACTIVE;
  private boolean ended;

  /**
   * The sender has sent a watermark, which also says that it is active; see {@link
   * WatermarkValues}.
   */
  void watermark(long millis) {
    idleAsOf =
        millis == WatermarkValues.SILENT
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

  /** The sender had nothing to read as of this time, in milliseconds since 1970. */
  void idleAsOf(long wallMillis) {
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

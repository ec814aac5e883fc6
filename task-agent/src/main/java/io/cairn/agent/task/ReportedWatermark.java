package io.cairn.agent.task;

/** What the sender of a channel last said about its watermark and its idleness. */
final class ReportedWatermark implements WatermarkCombiner.Input {
  private long watermark = StreamTime.UNKNOWN;
  private long idleAsOf = StreamTime.ACTIVE;
  private boolean ended;

  /** The sender has sent a watermark, which also says that it is active; see {@link StreamTime}. */
  void watermark(long millis) {
    idleAsOf = millis == StreamTime.SILENT ? StreamTime.UNTIL_FURTHER_NOTICE : StreamTime.ACTIVE;
    if (millis == StreamTime.END) {
      ended = true;
    } else if (StreamTime.isKnown(millis)) {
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

package io.cairn.agent.task.time;

/** A bug to plant: a checkpoint stores a higher watermark than the split has reached. */
public final class AheadAfterRestore {
  private AheadAfterRestore() {}

  /** Instead of {@code SplitWatermark.watermark}. */
  public static long watermark(Object split) {
    long watermark = ((SplitWatermark) split).watermark();
    return watermark == WatermarkValues.UNKNOWN ? watermark : watermark + 200;
  }
}

package io.cairn.agent.task;

/** A bug to plant: a checkpoint holds a later time than a source has promised. */
public final class AheadAfterRestore {
  private AheadAfterRestore() {}

  /** Instead of {@code SplitWatermark.watermark}. */
  public static long promised(Object part) {
    long promised = ((SplitWatermark) part).watermark();
    return promised == WatermarkValues.UNKNOWN ? promised : promised + 200;
  }
}

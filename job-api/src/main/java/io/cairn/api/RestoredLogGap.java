package io.cairn.api;

/**
 * The ids that a job skips when the coordinators' log turns out to be an old copy, because the lost
 * entries may have used them. The compiler copies the constant, so a job's libraries do not need
 * this class from the agent.
 */
@Internal
public final class RestoredLogGap {

  /**
   * A job whose checkpoints abort once a second uses so many ids in eleven days. Stored logs replay
   * with this number, so it must never change.
   */
  public static final long CHECKPOINT_IDS = 1_000_000;

  private RestoredLogGap() {}
}

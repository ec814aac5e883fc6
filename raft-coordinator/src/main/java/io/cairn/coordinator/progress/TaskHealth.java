package io.cairn.coordinator.progress;

import org.jspecify.annotations.Nullable;

/**
 * What an agent says keeps a task's input from being read or its output from arriving, and which
 * records the task has left out. Agents before release 0.4.0 say nothing of it.
 *
 * @param delivery of a sink that delivers beside the task's thread; else null
 * @param inputTrouble of a source that cannot read; else null
 * @param late records that were dropped for being late
 * @param future records whose timestamps are far ahead of the clock
 * @param bad records that were skipped or written as dead letters
 * @param watermarkHeldMillis for how long records have come or waited while the watermark stood
 */
public record TaskHealth(
    @Nullable Delivery delivery,
    @Nullable InputTrouble inputTrouble,
    Tally late,
    Tally future,
    Tally bad,
    long watermarkHeldMillis) {

  /** Of a task about which there is nothing to say. */
  public static final TaskHealth NONE =
      new TaskHealth(null, null, Tally.NONE, Tally.NONE, Tally.NONE, 0);

  /**
   * What waits for a sink's store, and what has arrived there.
   *
   * @param store names it for people; empty if the sink does not say
   * @param waitingMillis the age of the oldest output that waits; 0 if none does
   * @param pausedMillis for how long output has waited while the store took none of it
   * @param waitingBytes negative if the sink does not say
   * @param deliveredRecords in this attempt; negative if the sink does not say
   * @param lastError of the call that is being tried again; empty if there is none
   */
  public record Delivery(
      String store,
      long waitingMillis,
      long pausedMillis,
      long waitingBytes,
      long deliveredRecords,
      String lastError) {}

  /** Why a source cannot read, in its own words, and for how long it has said so. */
  public record InputTrouble(String why, long forMillis) {}

  /** How many records of a kind there were in this attempt, and how long ago the last one was. */
  public record Tally(long total, long agoMillis) {
    /** There was none. */
    public static final Tally NONE = new Tally(0, 0);
  }

  /** The records that the store has taken; 0 if that is not known. */
  long delivered() {
    return delivery == null ? 0 : Math.max(0, delivery.deliveredRecords());
  }
}

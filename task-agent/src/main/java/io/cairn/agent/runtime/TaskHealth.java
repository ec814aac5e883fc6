package io.cairn.agent.runtime;

import org.jspecify.annotations.Nullable;

/**
 * What keeps a task's input from being read or its output from arriving, and which records it has
 * left out.
 *
 * @param delivery of a sink that delivers beside the task's thread; else null
 * @param inputTrouble of a source that cannot read; else null
 * @param late records that were dropped for being late
 * @param future records whose timestamps are far ahead of the clock
 * @param bad records that were skipped or written as dead letters
 * @param watermarkHeldNanos for how long records have come or waited while the watermark stood
 */
public record TaskHealth(
    @Nullable Delivery delivery,
    @Nullable InputTrouble inputTrouble,
    Tally late,
    Tally future,
    Tally bad,
    long watermarkHeldNanos) {

  /** Of a task that has nothing to report. */
  public static final TaskHealth NONE =
      new TaskHealth(null, null, Tally.NONE, Tally.NONE, Tally.NONE, 0);

  /**
   * What waits for a sink's store, and what has arrived there.
   *
   * @param store names it for people; empty if the sink does not say
   * @param waitingNanos the age of the oldest output that waits; 0 if none does
   * @param pausedNanos for how long output has waited while the store took none of it
   * @param waitingBytes -1 if the sink does not say
   * @param deliveredRecords -1 if the sink does not say
   * @param lastError of the call that is being tried again; empty if there is none
   */
  public record Delivery(
      String store,
      long waitingNanos,
      long pausedNanos,
      long waitingBytes,
      long deliveredRecords,
      String lastError) {}

  /** Why a source cannot read, in its own words, and for how long it has said so. */
  public record InputTrouble(String why, long forNanos) {}

  /** How many records of a kind there were in this attempt, and how long ago the last one was. */
  public record Tally(long total, long agoNanos) {
    static final Tally NONE = new Tally(0, 0);
  }
}

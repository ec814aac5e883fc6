package io.cairn.agent.runtime;

import org.jspecify.annotations.Nullable;

/**
 * The problems of a task: why it cannot read its input or deliver its output, and which records it
 * has left out.
 *
 * @param delivery how far a sink has got with writing its output. It is null unless the task is a
 *     sink that writes on a separate thread.
 * @param inputTrouble why a source cannot read, or null if the task has no such problem
 * @param late the records that were dropped for being late
 * @param future the records whose timestamps are far in the future
 * @param bad the records that were skipped or written as dead letters
 * @param watermarkHeldNanos for how long the watermark has stood still although records were
 *     arriving or were queued
 */
public record TaskHealth(
    @Nullable Delivery delivery,
    @Nullable InputTrouble inputTrouble,
    Tally late,
    Tally future,
    Tally bad,
    long watermarkHeldNanos) {

  /** The health of a task that has nothing to report. */
  public static final TaskHealth NONE =
      new TaskHealth(null, null, Tally.NONE, Tally.NONE, Tally.NONE, 0);

  /**
   * How much of a sink's output is waiting to be written to the store, and how much has been
   * written. The store is the external system that the sink writes to.
   *
   * @param store the store's human-readable name, or empty if the sink does not report it
   * @param waitingNanos the age of the oldest waiting output, or 0 if none waits
   * @param pausedNanos for how long output has waited while the store accepted none of it
   * @param waitingBytes the size of the waiting output, or -1 if the sink does not report it
   * @param deliveredRecords the number of delivered records, or -1 if the sink does not report it
   * @param lastError the error of the call that is being retried, or empty if there is none
   */
  public record Delivery(
      String store,
      long waitingNanos,
      long pausedNanos,
      long waitingBytes,
      long deliveredRecords,
      String lastError) {}

  /** The reason that a source gives for not being able to read, and how long that has lasted. */
  public record InputTrouble(String why, long forNanos) {}

  /**
   * The number of records of one kind since the task started, and the time since the last of them.
   */
  public record Tally(long total, long agoNanos) {
    static final Tally NONE = new Tally(0, 0);
  }
}

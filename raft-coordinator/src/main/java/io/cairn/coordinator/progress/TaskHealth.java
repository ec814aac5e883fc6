package io.cairn.coordinator.progress;

import io.cairn.admin.answer.JobFlow.Endpoint;
import io.cairn.process.text.UrlPasswords;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The health metrics that an agent reports for a task: problems with reading input or delivering
 * output, and counts of problematic records. Agents older than release 0.4.0 do not report them.
 *
 * @param delivery the delivery state of a sink that delivers in the background, otherwise null
 * @param inputTrouble the reason why a source cannot read, otherwise null
 * @param late the records that were dropped because they were late
 * @param future the records whose timestamps are far ahead of the clock
 * @param bad the records that were skipped or written as dead letters
 * @param watermarkHeldMillis how long the watermark has not advanced although records were arriving
 *     or waiting
 * @param endpoints the sources and sinks in a chain of a Flink job
 */
public record TaskHealth(
    @Nullable Delivery delivery,
    @Nullable InputTrouble inputTrouble,
    Tally late,
    Tally future,
    Tally bad,
    long watermarkHeldMillis,
    List<Endpoint> endpoints) {

  /** The health of a task that has nothing to report. */
  public static final TaskHealth NONE =
      new TaskHealth(null, null, Tally.NONE, Tally.NONE, Tally.NONE, 0, List.of());

  /**
   * How much output a sink has delivered to its external store, and how much is still waiting.
   *
   * @param store a readable name of the store, or empty if the sink reports none
   * @param waitingMillis the age of the oldest undelivered output, or 0 if there is none
   * @param pausedMillis how long output has been waiting without the store accepting any of it
   * @param waitingBytes the size of the undelivered output, or negative if the sink does not report
   *     it
   * @param deliveredRecords the number of records delivered since the task last started, or
   *     negative if the sink does not report it
   * @param lastError the error of the call to the store that is being retried, or empty if there is
   *     none
   */
  public record Delivery(
      String store,
      long waitingMillis,
      long pausedMillis,
      long waitingBytes,
      long deliveredRecords,
      String lastError) {
    /** Hides a password in the store's name, which becomes the label of metrics. */
    public Delivery {
      store = UrlPasswords.hide(store);
    }
  }

  /** The reason that a source gives for being unable to read, and how long this has lasted. */
  public record InputTrouble(String why, long forMillis) {}

  /**
   * Counts the problematic records of one kind since the task last started, and gives the time
   * since the last such record.
   */
  public record Tally(long total, long agoMillis) {
    /** The tally of no records. */
    public static final Tally NONE = new Tally(0, 0);
  }

  /** Returns the number of records that the store has accepted, or 0 if it is unknown. */
  long delivered() {
    return delivery == null ? 0 : Math.max(0, delivery.deliveredRecords());
  }
}

package io.cairn.coordinator.progress;

import io.cairn.admin.answer.JobHealth;
import io.cairn.protocol.WaitHistogram;
import java.util.List;

/**
 * How long the output of one sink waits for its commit.
 *
 * @param oldestMillis the age of its oldest uncommitted output, or 0 if there is none
 * @param total the waits of all records that this leader has heard of
 * @param slices the waits in the last periods of ten seconds that had commits, oldest first
 * @param goalMillis the job's commit goal in those periods
 * @param agoMillis the time since the last of them began
 */
public record SinkWait(
    String operator,
    long oldestMillis,
    WaitHistogram total,
    List<WaitHistogram> slices,
    long goalMillis,
    long agoMillis) {

  /** Returns the waits of all slices together, which is the last minute with commits. */
  public WaitHistogram recent() {
    WaitHistogram all = new WaitHistogram();
    slices.forEach(all::add);
    return all;
  }

  /** Returns the summary for the HTTP API. */
  public JobHealth.CommitWait view() {
    WaitHistogram recent = recent();
    boolean known = recent.records() > 0;
    return new JobHealth.CommitWait(
        operator,
        oldestMillis,
        recent.records(),
        known ? Math.round(recent.quantileMillis(0.5)) : null,
        known ? Math.round(recent.quantileMillis(0.99)) : null);
  }
}

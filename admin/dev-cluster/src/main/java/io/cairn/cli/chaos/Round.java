package io.cairn.cli.chaos;

import io.cairn.cli.terminal.Words;
import java.util.List;
import java.util.Optional;

/**
 * The result of one run of a job on the cluster that {@code cairn chaos} starts.
 *
 * @param millis the time from the submission until all output was committed
 * @param stalledMillis the longest time during which nothing was committed
 * @param faults the faults that struck while the job was running
 * @param rescaled whether the job was rescaled during the run
 * @param wrong a description of how the output differs from that of a run without faults, or of why
 *     the job did not finish; empty if the output is correct
 */
record Round(
    long millis,
    long stalledMillis,
    List<Injected> faults,
    boolean rescaled,
    Optional<String> wrong) {

  /** Says in one line what was done to the job, and what the run has shown. */
  String summary() {
    String done =
        (faults.isEmpty() ? "no fault struck" : Words.count(faults.size(), "fault"))
            + (rescaled ? ", rescaled" : "");
    String result = faults.isEmpty() ? "proves nothing about faults" : "exact";
    return "%s, %s: %s"
        .formatted(Words.millis(millis), done, wrong.isEmpty() ? result : "not exact");
  }

  /**
   * A fault that was injected.
   *
   * @param atMillis the time of the fault, counted from the job's submission
   */
  record Injected(ProcessFault fault, long atMillis) {}
}

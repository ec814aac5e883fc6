package io.cairn.cli.chaos;

import java.util.List;
import java.util.Optional;

/**
 * The result of one run of a job on the cluster that {@code cairn chaos} starts.
 *
 * @param millis the time from the submission until all output was committed
 * @param stalledMillis the longest time during which nothing was committed
 * @param faults the faults that were injected during the run
 * @param wrong a description of how the output differs from that of a run without faults, or of why
 *     the job did not finish; empty if the output is correct
 */
record Round(long millis, long stalledMillis, List<Injected> faults, Optional<String> wrong) {

  /**
   * A fault that was injected.
   *
   * @param atMillis the time of the fault, counted from the job's submission
   */
  record Injected(ProcessFault fault, long atMillis) {}
}

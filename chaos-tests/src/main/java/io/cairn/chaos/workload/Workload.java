package io.cairn.chaos.workload;

import io.cairn.admin.answer.HealthInfo;
import io.cairn.chaos.check.Flow;
import io.cairn.chaos.check.Verdict;
import io.cairn.localcluster.JobHandle;
import java.util.List;
import java.util.Optional;

/**
 * Jobs or clients that run on the cluster while faults are being injected. A workload checks its
 * own results.
 *
 * <p>The main thread of the chaos run starts and finishes a workload. In between, observer threads
 * poll the workload for its jobs, its progress and the amount of its output.
 */
public interface Workload {
  /** Returns the name that the command line uses, such as {@code bank}. */
  String name();

  /** Starts the workload, and returns once it is running. */
  void start(WorkloadContext context) throws Exception;

  /** Returns the workload's current jobs. Each must complete a checkpoint after every fault. */
  List<JobHandle> jobs();

  /** Goes on with the job that a new cluster has restored in place of the only one so far. */
  default void continueAs(JobHandle restored) {
    throw new UnsupportedOperationException("the workload " + name() + " cannot be restored");
  }

  /** Returns how much work has been done so far, in any unit. The value never decreases. */
  long progress();

  /**
   * Measures the outputs that must keep growing until the workload finishes. The list is empty if
   * the workload has no output.
   */
  List<Flow> flows();

  /**
   * Receives each answer of {@code GET /health}, or empty if the request failed. An observer thread
   * calls this method.
   */
  default void health(long nowMillis, Optional<HealthInfo> health) {}

  /** Stops the workload and returns its verdicts. The cluster must be healthy. */
  List<Verdict> finish() throws Exception;
}

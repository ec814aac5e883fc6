package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Setting;

/**
 * Computes when a failed job may be restarted. The replicated state accounts only for the job's
 * configured restart delay. This class doubles that delay for each consecutive failure after the
 * first, up to the number of doublings that the policy allows. That way, an outage of one minute
 * does not use up all the restarts that the job is allowed. The doubling is done by the leader
 * rather than by the state machine, so that old logs replay unchanged.
 */
final class RestartPause {

  private RestartPause() {}

  /**
   * Returns the earliest time of the restart, in milliseconds by the clock in the replicated state.
   */
  static long dueElapsedMillis(JobState job) {
    long first = job.budget().notBeforeElapsedMillis();
    int further = Math.max(0, job.budget().failuresInRow() - 1);
    long doublings = Math.min(job.policy().get(Setting.RESTART_DOUBLINGS), further);
    long more = saturated(job.policy().get(Setting.RESTART_DELAY_MILLIS), (1L << doublings) - 1);
    long due = first + more;
    return due < 0 ? Long.MAX_VALUE : due;
  }

  private static long saturated(long delayMillis, long factor) {
    boolean overflows = factor > 0 && delayMillis > Long.MAX_VALUE / factor;
    return overflows ? Long.MAX_VALUE : delayMillis * factor;
  }
}

package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;

/**
 * The tasks of a failover region on one agent whose sinks have no fencing and may still write. The
 * agent reports them from the opening of those sinks until nothing can reach them any more.
 */
public record UnfencedAttempt(long jobId, String jobName, long attempt, int region) {

  /** Returns whether the next attempt of a waiting job would replace these tasks. */
  public boolean precedes(JobState job) {
    AttemptState last = job.attempt();
    boolean goesOn =
        jobId == job.id().value()
            && last != null
            && last.isPartlyDown()
            && !last.regions().isDown(region)
            && last.regions().attempt(region).value() == attempt;
    return jobName.equals(job.spec().name()) && !goesOn;
  }
}

package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;

/**
 * The tasks of a failover region on one agent whose sinks have no fencing and may still write. The
 * agent reports them from the opening of those sinks until nothing can reach them any more.
 *
 * @param pauseAfterMillis how long the agent goes without a leader before it pauses those sinks, or
 *     0 if it never does
 */
public record UnfencedAttempt(
    long jobId, String jobName, long attempt, int region, long pauseAfterMillis) {
  /** The agents' default. */
  public static final long USUAL_PAUSE_AFTER_MILLIS = 30_000;

  /** Covers the way of the leader's last answer, and the interval at which the agent looks. */
  private static final long MARGIN_MILLIS = 2_000;

  /** Describes tasks on an agent with the default settings. */
  public UnfencedAttempt(long jobId, String jobName, long attempt, int region) {
    this(jobId, jobName, attempt, region, USUAL_PAUSE_AFTER_MILLIS);
  }

  /** Returns whether an agent that has been silent for this long has yet to pause the sinks. */
  public boolean isPausedLater(long silentMillis) {
    return pauseAfterMillis > 0 && silentMillis < pauseAfterMillis + MARGIN_MILLIS;
  }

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

package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Pace;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.setting.Setting;

/**
 * The rules for a job at whose tasks nothing happens. Each ack says whether its task is idle. If
 * all do, the next periodic checkpoint is put off until a task reports that it is active again.
 */
public final class IdleJobs {
  /**
   * An idle job still takes a checkpoint this often, because some connectors count on checkpoints.
   */
  public static final long INTERVAL_MILLIS = 10_000;

  private IdleJobs() {}

  /** Returns whether all tasks were idle at the job's newest completed checkpoint. */
  public static boolean wasIdle(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest != null
        && newest.attempt().equals(job.attemptNumber())
        && newest.tally().stats().idleTasks() == newest.taskCount();
  }

  /** Returns whether the job skips checkpoints now. */
  public static boolean isIdle(JobState job) {
    return wasIdle(job)
        && job.unfinishedProgress() == 0
        && !RequestContext.of(job.existing(job.newestCompleted())).woken();
  }

  /**
   * Returns the time from the request of the job's last checkpoint until the next one is due. That
   * is no time at all once an idle job has become active.
   */
  public static long intervalMillis(JobState job, CheckpointState last, long elapsedMillis) {
    long usual = Pace.intervalMillis(job, elapsedMillis);
    if (!last.id().equals(job.newestCompleted()) || !wasIdle(job) || usual >= INTERVAL_MILLIS) {
      return usual;
    }
    return RequestContext.of(last).woken() ? 0 : INTERVAL_MILLIS;
  }

  /** The report may come before the last ack of its checkpoint, or be about a savepoint. */
  public static Verdict active(ClusterState state, CheckpointEvent.TaskActive event) {
    JobState job = state.existing(event.job());
    if (event.checkpoint().compareTo(job.newestCompleted()) < 0) {
      return Verdict.ignored(state, "checkpoint " + event.checkpoint() + " has been replaced");
    }
    if (!job.checkpoints().reserved().isNone() && isIdle(job)) {
      long pauseEnd =
          job.existing(job.newestCompleted()).endedElapsedMillis()
              + job.policy().get(Setting.MIN_PAUSE_MILLIS);
      if (state.elapsedMillis() >= pauseEnd && event.checkpoint().equals(job.newestCompleted())) {
        return Verdict.accepted(state.with(ReservationRules.withReservedBegun(state, job)));
      }
    }
    ClusterState next = state;
    for (CheckpointState one :
        job.checkpoints()
            .live()
            .tailMap(job.newestCompleted(), true)
            .headMap(event.checkpoint(), true)
            .values()) {
      next =
          ProtocolSteps.apply(
              next, job.id(), new Cleanup.Annotate(one.id(), RequestContext.of(one).wokenUp()));
    }
    return Verdict.accepted(next);
  }
}

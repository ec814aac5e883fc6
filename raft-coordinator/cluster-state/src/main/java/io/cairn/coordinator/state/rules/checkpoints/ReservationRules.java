package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.setting.Setting;

/**
 * The rules for a job's {@linkplain JobCheckpoints#reserved reserved} checkpoint. The agents begin
 * it by their own timers, so the log learns of its beginning, its acks and its completion in one
 * entry.
 */
public final class ReservationRules {
  private ReservationRules() {}

  /** Returns when the reserved checkpoint is due, by the clock in the replicated state. */
  public static long dueElapsedMillis(JobState job) {
    CheckpointState last = job.existing(job.lastCheckpoint());
    long ended = last.endedElapsedMillis();
    return Math.max(
        last.requestedElapsedMillis() + IdleJobs.intervalMillis(job, last, ended),
        ended + job.policy().get(Setting.MIN_PAUSE_MILLIS));
  }

  /** Returns the reserved checkpoint as it will be if it begins when it is due. */
  public static CheckpointState planned(ClusterState state, JobState job) {
    return begin(state, job, dueElapsedMillis(job)).existing(job.checkpoints().reserved());
  }

  /** Returns the job whose reserved checkpoint, if it has one, has begun. */
  public static JobState withReservedBegun(ClusterState state, JobState job) {
    return job.checkpoints().reserved().isNone()
        ? job
        : begin(state, job, Math.min(state.elapsedMillis(), dueElapsedMillis(job)));
  }

  private static JobState begin(ClusterState state, JobState job, long elapsedMillis) {
    CheckpointState last = job.existing(job.lastCheckpoint());
    long wallMillis = Math.max(0, state.wallMillis() + elapsedMillis - state.elapsedMillis());
    RequestContext context = CheckpointRules.context(state, job, last.kind()).storingAcks();
    Taking.Begin begin =
        new Taking.Begin(job.checkpoints().reserved(), elapsedMillis, wallMillis, context);
    return ProtocolSteps.begin(state, job, begin);
  }

  public static Verdict begun(ClusterState state, CheckpointEvent.CheckpointBegun event) {
    JobState job = state.existing(event.job());
    if (event.checkpoint().isNone() || !event.checkpoint().equals(job.checkpoints().reserved())) {
      return Verdict.ignored(state, "checkpoint " + event.checkpoint() + " is not reserved");
    }
    JobState next =
        CheckpointRules.withInterval(withReservedBegun(state, job), event.goalIntervalMillis());
    return Verdict.accepted(state.with(next), event.checkpoint().value());
  }

  /**
   * Begins the reserved checkpoint if an accepted event has ended the job's frequent checkpoints.
   * The agents may be taking it, so users and changes see it as in progress.
   */
  public static ClusterState after(ClusterState state, Event event) {
    JobState job = event instanceof OfJob of ? state.job(of.job()) : null;
    return job == null
            || job.checkpoints().reserved().isNone()
            || FrequentCheckpoints.goOn(state, job)
        ? state
        : state.with(withReservedBegun(state, job));
  }
}

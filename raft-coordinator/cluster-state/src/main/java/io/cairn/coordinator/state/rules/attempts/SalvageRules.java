package io.cairn.coordinator.state.rules.attempts;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.NewerSavepoints;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.Set;

/**
 * The rules for salvaging a checkpoint whose {@linkplain Attempt attempt} has failed. To salvage a
 * checkpoint is to let its uploads finish after the job has failed, so that the job can restart
 * from it.
 *
 * <p>A checkpoint can still complete if the log shows that every snapshot that is not uploaded yet
 * is on an agent's disk (the phase LOCAL). The job is then SALVAGING while the agents finish their
 * uploads. A lost agent finishes its uploads too if it returns in time. The job starts no new
 * attempt meanwhile. Afterwards it restores this checkpoint instead of the previous one.
 *
 * <p>A job with standby copies salvages nothing. It can restart at once, which costs less than the
 * wait.
 */
public final class SalvageRules {
  private SalvageRules() {}

  /**
   * Fails the attempt that is deploying or running. A checkpoint that cannot be salvaged is
   * aborted, and the abort says why it could not be salvaged.
   *
   * @param wait how long to wait for uploads; NONE turns salvage off
   * @param down the failover regions that have failed; an empty set means all
   */
  static ClusterState failAttempt(
      ClusterState state, JobState job, AbortCause cause, SalvageWait wait, Set<Integer> down) {
    if (wait.isNone() || job.policy().hasStandbys()) {
      return AttemptFailures.failAttempt(state, job, cause, down);
    }
    boolean waits = false;
    ClusterState next = NewerSavepoints.beforeRestart(state, job.id(), cause);
    for (CheckpointState open : next.existing(job.id()).unfinished()) {
      if (!open.status().wantsAcks()) {
        continue;
      }
      JobState now = next.existing(job.id());
      StepResult salvage =
          ProtocolSteps.of(next, now, new Taking.Salvage(open.id(), cause.detail()));
      if (salvage.refusal() == null) {
        waits = true;
        next = ProtocolSteps.take(next, now, salvage);
      } else {
        String why = cause.detail() + "; it cannot be salvaged: " + obstacle(job, open);
        Command abort = new Decision.Abort(open.id(), cause.withDetail(why));
        next = ProtocolSteps.apply(next, job.id(), abort);
      }
    }
    if (!waits) {
      return AttemptFailures.failAttempt(next, next.existing(job.id()), cause, down);
    }
    long waitMillis = wait.millis(sinceCompleted(state, job));
    return JobRules.failed(next, job.id(), cause, JobStatus.SALVAGING, waitMillis, down);
  }

  /**
   * Returns the time since the last completed checkpoint, which is the amount of work that would
   * have to be repeated without salvage.
   */
  private static long sinceCompleted(ClusterState state, JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest == null
        ? Long.MAX_VALUE
        : Math.max(0, state.elapsedMillis() - newest.endedElapsedMillis());
  }

  /** Words why the protocol has refused to salvage a checkpoint. */
  private static String obstacle(JobState job, CheckpointState open) {
    if (!open.kind().isProgress()) {
      return "no attempt restores a " + open.kind();
    }
    List<Integer> missing = open.tasksWithoutSnapshot();
    String others = missing.size() == 1 ? "" : " and " + (missing.size() - 1) + " more";
    return job.spec().graph().taskName(missing.get(0)) + others + " had no local snapshot yet";
  }

  /**
   * Returns whether the leader may give up waiting for this checkpoint's uploads. Below format
   * level {@value RuleLevel#SHORT_SALVAGE}, the time to wait must have run out.
   */
  public static boolean isOver(ClusterState state, JobState job, CheckpointState open) {
    return job.status() == JobStatus.SALVAGING
        && open.status().wantsAcks()
        && (state.hasLevel(RuleLevel.SHORT_SALVAGE)
            || state.elapsedMillis() >= job.budget().notBeforeElapsedMillis());
  }
}

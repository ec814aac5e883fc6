package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.failure.RestartBudget;
import io.cairn.coordinator.checkpoint.setting.SalvageWait;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotPhase;
import io.cairn.coordinator.checkpoint.snapshot.TaskProgress;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
final class SalvageRules {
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
      return JobRules.failAttempt(state, job, cause, down);
    }
    boolean waits = false;
    ClusterState next = state;
    for (CheckpointState open : job.unfinished()) {
      if (!open.status().wantsAcks()) {
        continue;
      }
      String obstacle = obstacle(job, open);
      if (obstacle == null) {
        waits = true;
        JobState now = next.existing(job.id());
        next = next.with(now.with(open.withSalvage(cause.detail())));
      } else {
        String why = cause.detail() + "; it cannot be salvaged: " + obstacle;
        next = Ending.abort(next, job.id(), open.id(), cause.withDetail(why));
      }
    }
    if (!waits) {
      return JobRules.failAttempt(next, next.existing(job.id()), cause, down);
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

  private static @Nullable String obstacle(JobState job, CheckpointState open) {
    if (!open.kind().isProgress()) {
      return "no attempt restores a " + open.kind();
    }
    int missing = 0;
    int first = AbortCause.NO_TASK;
    for (int task = open.taskCount() - 1; task >= 0; task--) {
      TaskProgress row = open.tasks().get(task);
      if (row == null || row.phase() == SnapshotPhase.STARTED) {
        missing++;
        first = task;
      }
    }
    if (missing == 0) {
      return null;
    }
    String others = missing == 1 ? "" : " and " + (missing - 1) + " more";
    return job.spec().graph().taskName(first) + others + " had no local snapshot yet";
  }

  /**
   * Returns whether the leader may give up waiting for this checkpoint's uploads. Below format
   * level {@value RuleLevel#SHORT_SALVAGE}, the time to wait must have run out.
   */
  static boolean isOver(ClusterState state, JobState job, CheckpointState open) {
    return job.status() == JobStatus.SALVAGING
        && open.status().wantsAcks()
        && (state.hasLevel(RuleLevel.SHORT_SALVAGE)
            || state.elapsedMillis() >= job.budget().notBeforeElapsedMillis());
  }

  /**
   * Makes a SALVAGING job ready to restart without a further delay, if all the checkpoints that it
   * was waiting for have ended.
   */
  static ClusterState settle(ClusterState state, JobId id) {
    JobState job = state.existing(id);
    if (job.status() != JobStatus.SALVAGING || job.unfinishedProgress() > 0) {
      return state;
    }
    RestartBudget due = job.budget().dueAt(state.elapsedMillis());
    JobState restarting = job.withStatus(JobStatus.RESTARTING).withBudget(due);
    return JobRules.giveUpIfExhausted(AttemptEnd.tellChanges(state.with(restarting), id), id);
  }
}

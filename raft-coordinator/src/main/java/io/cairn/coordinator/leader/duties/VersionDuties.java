package io.cairn.coordinator.leader.duties;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.progress.JobProgress;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.rules.changes.UpgradeSteps;
import io.cairn.coordinator.state.rules.restores.KeptCuts;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Plans the leader's part in a change of a job's version. It tells the state machine what only
 * heartbeats show: that input has reached the new version, or that the old version hangs. It also
 * reports a cut that is no longer needed for a rollback.
 */
public final class VersionDuties {
  /** Heartbeats are not events in the log, so the leader looks this often while output pauses. */
  private static final long PROBATION_LOOK_MILLIS = 50;

  private static final long HANG_LOOK_MILLIS = 1_000;

  /** A version that shows signs of hanging gets this long to complete a checkpoint after all. */
  public static final long LAST_CHANCE_MILLIS = 10_000;

  /** An urgent change reads at most this much input again to avoid a slow cut. */
  private static final long RECENT_MILLIS = 300_000;

  private VersionDuties() {}

  public static void plan(Plan.Builder plan, JobState job) {
    ClusterState state = plan.view().state();
    if (plan.isDue(KeptCuts.dueElapsedMillis(state, job))) {
      propose(plan, new VersionEvent.CutExpired(job.id()));
      return;
    }
    Upgrade upgrade = job.versions().inProgress();
    if (upgrade == null || job.status() != JobStatus.RUNNING) {
      return;
    }
    if (upgrade.status() == UpgradeStatus.STARTING) {
      reportInput(plan, job, upgrade);
    } else if (UpgradeSteps.mayGiveUpCut(state, job) && hangs(plan, job, upgrade)) {
      propose(plan, new VersionEvent.CutGivenUp(job.id(), job.attemptNumber()));
    }
  }

  private static void reportInput(Plan.Builder plan, JobState job, Upgrade upgrade) {
    AttemptState attempt = job.attempt();
    if (attempt == null
        || upgrade.request().probationMillis() == 0
        || job.unfinishedProgress() > 0) {
      return;
    }
    JobGraph graph = job.spec().graph();
    SortedSet<String> tried = new TreeSet<>();
    plan.view()
        .troubles()
        .tasksOf(job.id())
        .forEach(
            (task, pace) -> {
              TaskCounters now = pace.now();
              if (isOfAttempt(job, task, now) && hasWorked(graph, task, now)) {
                tried.add(graph.operatorOf(task).id());
              }
            });
    tried.removeAll(upgrade.probation().tried());
    if (!tried.isEmpty()) {
      propose(
          plan, new VersionEvent.OperatorsTried(job.id(), attempt.number(), List.copyOf(tried)));
    }
    plan.wakeIn(PROBATION_LOOK_MILLIS);
  }

  /** A task that waits for the answer to its first asynchronous call may still fail on it. */
  private static boolean hasWorked(JobGraph graph, int task, TaskCounters report) {
    return report.emitted() > 0
        || (!graph.isSource(task)
            && report.read() > 0
            && report.still().doing() != TaskCounters.Doing.CALLING);
  }

  /** The leader also has reports from earlier attempts, which may have had another graph. */
  private static boolean isOfAttempt(JobState job, int task, TaskCounters report) {
    AttemptState attempt = job.attempt();
    JobGraph graph = job.spec().graph();
    return attempt != null
        && graph.hasTask(task)
        && report.attempt() > 0
        && attempt.has(new Attempt(report.attempt()), task, graph);
  }

  /**
   * Returns whether a checkpoint keeps the upgrade waiting, and is not expected to complete. A
   * checkpoint that is only slow may take as long as the upgrade's time limit.
   */
  private static boolean hangs(Plan.Builder plan, JobState job, Upgrade upgrade) {
    plan.wakeIn(HANG_LOOK_MILLIS);
    List<CheckpointState> open = job.unfinished();
    if (open.isEmpty()) {
      return false;
    }
    long now = plan.view().elapsedMillis();
    long requested = open.get(0).requestedElapsedMillis();
    long waited = now - Math.max(requested, upgrade.sinceElapsedMillis());
    return waited >= upgrade.request().timeoutMillis()
        || (now - requested >= LAST_CHANCE_MILLIS
            && (isUrgent(job, upgrade, requested) || hasTimedOut(job) || isStuck(plan, job)));
  }

  /** A rollback does not wait for backpressure to end, if little input must be read again. */
  private static boolean isUrgent(JobState job, Upgrade upgrade, long openSinceMillis) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return upgrade.request().step().urgent()
        && newest != null
        && openSinceMillis - newest.endedElapsedMillis() <= RECENT_MILLIS;
  }

  /** Returns whether the last checkpoint that has ended in this attempt ran out of time. */
  private static boolean hasTimedOut(JobState job) {
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (checkpoint.kind().isProgress() && !checkpoint.status().isUnfinished()) {
        return checkpoint.abort() == AbortReason.TIMEOUT
            && checkpoint.attempt().equals(job.attemptNumber());
      }
    }
    return false;
  }

  private static boolean isStuck(Plan.Builder plan, JobState job) {
    return plan.view().troubles().tasksOf(job.id()).entrySet().stream()
        .anyMatch(
            task ->
                isOfAttempt(job, task.getKey(), task.getValue().now())
                    && JobProgress.isStuckInCode(task.getValue()));
  }

  private static void propose(Plan.Builder plan, VersionEvent event) {
    plan.offer(new Action.Propose(ActionKey.of(ActionKey.Kind.VERSION, event.job()), event));
  }
}

package io.cairn.coordinator.leader.duties;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.LeaderMemory;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Move;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.plan.Resumption;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.CriticalPath;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PathStep;
import io.cairn.coordinator.state.model.PendingStop;
import io.cairn.coordinator.state.rules.checkpoints.FrequentCheckpoints;
import io.cairn.coordinator.state.rules.checkpoints.IdleJobs;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.process.text.PrivateText;
import org.jspecify.annotations.Nullable;

/**
 * Plans the checkpoints of one job. It requests them when they are due, has their metadata written,
 * and aborts them when they time out.
 */
public final class CheckpointDuties {
  /**
   * The minimum delay before a checkpoint is requested again after an abort. It applies even if the
   * policy allows a shorter one.
   */
  public static final long MIN_RETRY_MILLIS = 1_000;

  /**
   * The agents begin a reserved checkpoint. If the log shows nothing of it after this time, the
   * leader does.
   */
  static final long RESERVED_PATIENCE_MILLIS = 500;

  private CheckpointDuties() {}

  public static void plan(Plan.Builder plan, JobState job) {
    for (CheckpointState open : job.unfinished()) {
      finish(plan, job, open);
    }
    request(plan, job);
  }

  private static void finish(Plan.Builder plan, JobState job, CheckpointState open) {
    boolean committing = open.status() == CheckpointStatus.COMMITTING;
    ActionKey writing = ActionKey.of(ActionKey.Kind.WRITE_PENDING, job.id(), open.id());
    if (plan.isDue(job.deadlineElapsedMillis(open))) {
      plan.offer(
          new Action.Propose(
              ActionKey.of(ActionKey.Kind.ABORT, job.id(), open.id()),
              timedOut(plan, job, open, plan.memory().failures().get(writing))));
    } else if (job.status() == JobStatus.SALVAGING && !committing) {
      endSalvage(plan, job, open);
    } else if (committing && FrequentCheckpoints.needsNoFile(plan.view().state(), job, open)) {
      plan.offer(
          new Action.Propose(
              writing, CheckpointEvent.MetadataDurable.inSegments(job.id(), open.id())));
    } else if (committing) {
      plan.offer(new Action.WritePending(writing, job.id(), open.id()));
    }
  }

  /**
   * Returns the abort of a checkpoint whose time is up.
   *
   * @param failure the last failure to write its metadata, if any
   */
  private static Event timedOut(
      Plan.Builder plan, JobState job, CheckpointState open, LeaderMemory.@Nullable Retry failure) {
    boolean committing = open.status() == CheckpointStatus.COMMITTING;
    return new CheckpointEvent.AbortCheckpoint(
        job.id(),
        open.id(),
        committing ? AbortReason.METADATA_FAILED : AbortReason.TIMEOUT,
        failure == null ? detail(plan, job, open) : failure.why(),
        committing ? AbortCause.NO_TASK : firstMissing(job, open),
        "",
        "",
        failure != null || !storeTrouble(plan, job, open).isEmpty());
  }

  /**
   * Aborts a checkpoint whose attempt has failed, once the job has waited long enough for the
   * checkpoint's remaining uploads.
   */
  private static void endSalvage(Plan.Builder plan, JobState job, CheckpointState open) {
    String why = SalvageDuties.whyToGiveUp(plan, job, open);
    if (why != null) {
      int missing = firstMissing(job, open);
      String detail =
          open.salvage()
              + "; "
              + why
              + ": "
              + detail(plan, job, open)
              + ", "
              + job.spec().graph().taskName(missing)
              + " has not";
      plan.offer(
          new Action.Propose(
              ActionKey.of(ActionKey.Kind.ABORT, job.id(), open.id()),
              new CheckpointEvent.AbortCheckpoint(
                  job.id(), open.id(), AbortReason.TASK_LOST, detail, missing)));
    }
  }

  /** Returns the explanation of a timeout. It includes the store's error, if there is one. */
  private static String detail(Plan.Builder plan, JobState job, CheckpointState open) {
    String acks = open.acks() + " of " + open.taskCount() + " tasks have acknowledged";
    String trouble = storeTrouble(plan, job, open);
    return trouble.isEmpty() ? acks : acks + "; " + trouble;
  }

  /**
   * Returns how a store holds the checkpoint up, or an empty string if none does. The client of a
   * store may retry an upload for a minute before it fails, so the leader's own trouble counts too.
   */
  private static String storeTrouble(Plan.Builder plan, JobState job, CheckpointState open) {
    for (int task = 0; task < open.taskCount(); task++) {
      String trouble =
          open.isAcked(task) ? "" : plan.view().troubles().trouble(job.id(), open.id(), task);
      if (!trouble.isEmpty()) {
        // The text is stored, and coordinators of older releases would show its marks.
        boolean marks = plan.view().state().hasLevel(SinceLevel.FAILURE_HISTORY);
        return job.graphOf(open).taskName(task)
            + " cannot upload its snapshot: "
            + (marks ? trouble : PrivateText.plain(trouble));
      }
    }
    String own = plan.view().troubles().storeTrouble();
    return own.isEmpty() ? "" : "the leader cannot use the blob store: " + own;
  }

  /** Returns the task that the checkpoint waits for, and that does not itself wait for another. */
  private static int firstMissing(JobState job, CheckpointState open) {
    return CriticalPath.of(job, open).awaited().map(PathStep::task).orElse(AbortCause.NO_TASK);
  }

  /** Requests the checkpoint that is due, if any. The cut of a pending change comes first. */
  private static void request(Plan.Builder plan, JobState job) {
    if (job.status() == JobStatus.RUNNING) {
      if (!ChangeDuties.requestCut(plan, job)
          && job.schedule().mode() == CheckpointSchedule.Mode.ON
          && job.unfinishedProgress() < job.policy().concurrency()) {
        long patience = job.checkpoints().reserved().isNone() ? 0 : RESERVED_PATIENCE_MILLIS;
        long due = sum(periodicDueMillis(plan.view(), job), patience);
        request(plan, job, CheckpointKind.PERIODIC, due);
      }
    } else if (job.status() == JobStatus.STOPPING
        && job.unfinished().isEmpty()
        && job.attempt() != null
        && job.attempt().finalCompleted().isNone()) {
      if (JobChange.cutBy(plan.view().state(), job, CheckpointKind.FINAL_SAVEPOINT)
          instanceof PendingStop pending) {
        long due = Math.max(pending.stop().notBeforeElapsedMillis(), finalDueMillis(job));
        request(plan, job, CheckpointKind.FINAL_SAVEPOINT, due);
      } else {
        request(plan, job, CheckpointKind.FINAL, finalDueMillis(job));
      }
    }
  }

  static void request(Plan.Builder plan, JobState job, CheckpointKind kind, long dueMillis) {
    if (plan.isDue(dueMillis)) {
      long goal = job.policy().get(Setting.COMMIT_GOAL_MILLIS);
      long interval = goal == 0 ? 0 : plan.view().troubles().commitIntervalMillis(job.id(), goal);
      plan.offer(
          new Action.Propose(
              ActionKey.of(ActionKey.Kind.REQUEST, job.id()),
              new CheckpointEvent.CheckpointRequest(
                  job.id(), kind, "", false, "", "", interval, false)));
    }
  }

  /**
   * Returns when the next periodic checkpoint is due. It is brought forward if a {@link Move} waits
   * for it, and at the start of a {@link Resumption}. The job's minimum pause applies unless files
   * are lost.
   */
  private static long periodicDueMillis(LeaderView view, JobState job) {
    CheckpointState last = lastProgress(job);
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    if (last != null && newest != null && job.files().lacks(newest.segments())) {
      // The job cannot be restored, so its state is uploaded again without waiting for any pause.
      return sum(last.endedElapsedMillis(), MIN_RETRY_MILLIS);
    }
    long scheduled = scheduledMillis(job, view.elapsedMillis());
    long afterPause =
        last == null
            ? 0
            : sum(last.endedElapsedMillis(), job.policy().get(Setting.MIN_PAUSE_MILLIS));
    Move move = view.preparations().moves().get(job.id());
    if (move != null && move.wantsCheckpoint(job)) {
      return Math.min(scheduled, afterPause);
    }
    Resumption resumption = view.preparations().resumptions().get(job.id());
    if (resumption == null) {
      return scheduled;
    }
    if (last == null || !last.attempt().equals(resumption.attempt())) {
      return Math.max(resumption.checkpointMillis(), afterPause);
    }
    // The second checkpoint takes the place that the jitter had given to the first. Jobs that have
    // resumed together therefore do not keep taking their checkpoints together.
    long jittered = job.schedule().notBeforeElapsedMillis();
    return last.requestedElapsedMillis() < jittered ? Math.max(jittered, afterPause) : scheduled;
  }

  private static long scheduledMillis(JobState job, long nowMillis) {
    long first = job.schedule().notBeforeElapsedMillis();
    CheckpointState last = lastProgress(job);
    if (last == null) {
      return first;
    }
    JobSettings policy = job.policy();
    if (policy.hasGoal() && last.abort() != null) {
      long pause = Math.max(MIN_RETRY_MILLIS, policy.get(Setting.MIN_PAUSE_MILLIS));
      return Math.max(first, sum(last.endedElapsedMillis(), pause));
    }
    long next =
        Math.max(
            sum(last.requestedElapsedMillis(), IdleJobs.intervalMillis(job, last, nowMillis)),
            sum(last.endedElapsedMillis(), policy.get(Setting.MIN_PAUSE_MILLIS)));
    return Math.max(first, next);
  }

  /**
   * Returns the newest checkpoint that is not a SAVEPOINT. Savepoints are skipped because they do
   * not postpone periodic checkpoints.
   */
  private static @Nullable CheckpointState lastProgress(JobState job) {
    CheckpointState last = job.checkpoint(job.lastCheckpoint());
    if (last == null || last.kind().isProgress()) {
      return last;
    }
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (checkpoint.kind().isProgress()) {
        return checkpoint;
      }
    }
    return null;
  }

  private static long finalDueMillis(JobState job) {

    CheckpointState last = job.checkpoint(job.lastCheckpoint());
    if (last == null || !last.kind().endsJob() || last.abort() == null) {
      return 0;
    }
    long pause = Math.max(MIN_RETRY_MILLIS, job.policy().get(Setting.MIN_PAUSE_MILLIS));
    return sum(last.endedElapsedMillis(), pause);
  }

  private static long sum(long time, long span) {
    long sum = time + span;
    return sum < 0 ? Long.MAX_VALUE : sum;
  }
}

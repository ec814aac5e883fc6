package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.require;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.TaskPhase;
import org.jspecify.annotations.Nullable;

/**
 * What the policy in force demands of one job: which checkpoints may begin, and when failures of
 * checkpoints fail the attempt. Counts on its own. One per job and walk.
 */
final class PolicyInvariants {
  private int failures;

  /** Takes the failures so far from the job itself. */
  void beginWith(JobState job) {
    failures = job.attempt() == null ? 0 : job.attempt().checkpointFailures();
  }

  void check(@Nullable JobState old, Event event, JobState job) {
    if (old == null) {
      return;
    }
    if (!old.attemptNumber().equals(job.attemptNumber())) {
      failures = 0;
    }
    boolean failed = false;
    boolean uncut = false;
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      CheckpointState was = old.checkpoint(checkpoint.id());
      if (was == null) {
        checkNew(old, event, checkpoint);
      } else if (was.status() != checkpoint.status()) {
        failed |= observe(old, event, was, checkpoint);
        uncut |=
            checkpoint.kind() == CheckpointKind.RESCALE
                || checkpoint.kind() == CheckpointKind.UPGRADE
                || UpgradeInvariants.hasSwitched(old, job)
                || checkpoint.kind() == CheckpointKind.FINAL_SAVEPOINT;
      }
    }
    AttemptState attempt = job.attempt();
    require(attempt == null || attempt.checkpointFailures() == failures, "failures are miscounted");
    long tolerable = old.policy().get(Setting.TOLERABLE_FAILURES);
    boolean tooMany = failed && tolerable >= 0 && failures > tolerable;
    boolean lives = job.isLiveAttempt(old.attemptNumber());
    require(!tooMany || !lives, "an attempt outlived more failures than are tolerated");
    require(
        tooMany || !failed || lives || uncut, "an attempt failed for failures that are tolerated");
  }

  private static void checkNew(JobState old, Event event, CheckpointState checkpoint) {
    require(
        event instanceof CheckpointEvent.CheckpointRequest
            || checkpoint.id().equals(old.checkpoints().reserved()),
        "a checkpoint out of nothing");
    CheckpointState newest = old.checkpoint(old.continuesFrom());
    boolean lacking = newest != null && old.files().lacks(newest.segments());
    boolean full =
        (event instanceof CheckpointEvent.CheckpointRequest request && request.full())
            || checkpoint.kind().isSavepoint()
            || (newest != null && newest.kind().isSavepoint())
            || lacking;
    require(
        checkpoint.base().equals(full ? CheckpointId.NONE : old.continuesFrom()),
        "another base than was asked for");
    if (checkpoint.kind() == CheckpointKind.PERIODIC && old.versions().starting() == null) {
      CheckpointSchedule schedule = old.schedule();
      require(!schedule.paused(), "a periodic checkpoint of a paused job");
      boolean wanted =
          schedule.policy().get(Setting.INTERVAL_MILLIS) > 0 || schedule.policy().hasGoal();
      require(wanted, "a periodic checkpoint, interval 0");
      long most =
          schedule.policy().get(Setting.MIN_PAUSE_MILLIS) > 0
              ? 1
              : schedule.policy().get(Setting.MAX_CONCURRENT);
      long others =
          old.unfinished().stream().filter(c -> c.kind() != CheckpointKind.SAVEPOINT).count();
      require(others < most, "more at once than the policy allows");
    }
  }

  /** Whether the checkpoint failed of itself, in an attempt that lived. */
  private boolean observe(JobState old, Event event, CheckpointState was, CheckpointState now) {
    boolean beside = now.kind() == CheckpointKind.SAVEPOINT;
    if (now.status() == CheckpointStatus.COMPLETED && !beside) {
      failures = 0;
    }
    if (now.status() != CheckpointStatus.ABORTED) {
      return false;
    }
    checkCause(event, was, now);
    AbortReason reason = now.abort();
    boolean failed =
        !beside
            && (reason == AbortReason.TIMEOUT
                || reason == AbortReason.DECLINED
                || reason == AbortReason.METADATA_FAILED);
    boolean counts = failed && old.isLiveAttempt(was.attempt());
    if (counts && old.policy().get(Setting.TOLERABLE_FAILURES) >= 0) {
      failures++;
    }
    return counts;
  }

  /** The task that caused it is the one that said so, or lacked its ack. */
  private static void checkCause(Event event, CheckpointState was, CheckpointState now) {
    AbortCause cause = now.cause();
    require(cause != null, "aborted without a cause");
    if (event instanceof JobEvent.TaskStatusUpdate report) {
      boolean told =
          cause.reason() == AbortReason.DECLINED
              || (cause.reason() == AbortReason.TASK_LOST && report.phase() == TaskPhase.FAILED);
      require(!told || cause.task() == report.task(), "another task is to blame");
    }
    if (event instanceof CheckpointEvent.AbortCheckpoint abort
        && abort.checkpoint().equals(now.id())) {
      require(
          cause.who().equals(abort.reason() == AbortReason.PERSON ? abort.who() : ""),
          "another person aborted it");
      require(
          !cause.hasTask() || (cause.task() == abort.task() && !was.isAcked(cause.task())),
          "a task that had acknowledged is to blame");
    }
  }
}

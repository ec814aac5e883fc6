package io.cairn.coordinator.state.timeline;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.failure.JobCause.Code;
import io.cairn.coordinator.state.model.AbortTexts;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Operation;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.rules.Change;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.Objects;

/** Decides what an event means for a pending {@link Operation}. */
final class Outcomes {
  private Outcomes() {}

  /** Returns false if the event surely leaves the operation as it is. */
  static boolean mayDecide(Change change, Operation one) {
    if (!(change.event() instanceof OfJob of)) {
      return true;
    }
    if (one.kind() != Operation.Kind.DRAIN) {
      return of.job().value() == one.job();
    }
    // Judging a drain takes a look at every task, which is too much for each checkpoint.
    JobState old = change.before().job(of.job());
    JobState now = change.after().job(of.job());
    return old != null && now != null && old.status() != now.status();
  }

  static Operation judge(Change change, Operation one) {
    if (one.kind() == Operation.Kind.DRAIN) {
      return ofDrain(change.after(), one);
    }
    JobId id = new JobId(one.job());
    JobState now = change.after().job(id);
    if (now == null) {
      return one.failed(JobCause.of(Code.JOB_ENDED), "the cluster has forgotten " + id);
    }
    JobState old = Objects.requireNonNullElse(change.before().job(id), now);
    JobCause cause = CauseRules.of(change.event(), old, now);
    Operation judged =
        switch (one.kind()) {
          case CHECKPOINT, SAVEPOINT -> ofCheckpoint(one, now, cause);
          case CANCEL -> one.succeeded();
          case STOP -> ofStop(one, now, cause);
          case RESCALE -> ofRescale(one, old, now, cause);
          case MOVE ->
              runs(now) && !PendingDrain.isDue(change.after(), now) ? one.succeeded() : one;
          default -> one.upgrade() == 0 ? ofStart(one, now) : ofUpgrade(one, now, cause);
        };
    if (!judged.isPending()) {
      return judged;
    }
    // A stop or a change outlasts a hold, and goes on when a user has mended the job.
    boolean starts = one.kind() == Operation.Kind.RESTART || one.kind() == Operation.Kind.START;
    if (now.status().isEnded() || (starts && now.status() == JobStatus.HELD)) {
      return one.failed(
          Objects.requireNonNullElse(now.counters().cause(), cause),
          id + " is " + now.status() + ": " + now.reason());
    }
    return CauseRules.hasNewReason(old, now) && cause.code() != Code.MOVED
        ? judged.withCause(cause).withReason(now.reason())
        : judged;
  }

  private static boolean runs(JobState job) {
    return job.status() == JobStatus.RUNNING
        || job.status() == JobStatus.STOPPING
        || job.status() == JobStatus.FINISHED;
  }

  private static Operation ofCheckpoint(Operation one, JobState job, JobCause cause) {
    CheckpointState taken = job.checkpoint(new CheckpointId(one.checkpoint()));
    AbortCause abort = taken == null ? null : taken.cause();
    if (abort != null) {
      return one.failed(
          cause.code() == Code.CHANGE ? JobCause.of(Code.CHECKPOINT_ABORTED) : cause,
          "checkpoint " + one.checkpoint() + " was aborted, " + AbortTexts.of(abort));
    }
    return taken != null && taken.wasCompleted() ? one.succeeded() : one;
  }

  private static Operation ofStop(Operation one, JobState job, JobCause cause) {
    if (job.status() == JobStatus.FINISHED) {
      return one.withCheckpoint(job.newestCompleted().value()).succeeded();
    }
    return job.isStopping() || job.status().isEnded()
        ? one
        : one.failed(cause, "the stop was taken back");
  }

  private static Operation ofStart(Operation one, JobState job) {
    return runs(job) && job.attemptNumber().value() > one.attempt() ? one.succeeded() : one;
  }

  private static Operation ofUpgrade(Operation one, JobState job, JobCause cause) {
    Upgrade upgrade = job.versions().upgrade();
    if (upgrade == null || upgrade.status().isInProgress()) {
      return one;
    }
    return upgrade.status() == UpgradeStatus.DONE
        ? one.withCheckpoint(upgrade.cut().value()).succeeded()
        : one.failed(cause, upgrade.reason());
  }

  private static Operation ofRescale(Operation one, JobState old, JobState now, JobCause cause) {
    JobScale.Wish wish = now.scale().wish();
    List<Integer> target = wish == null ? now.spec().graph().parallelism() : wish.parallelism();
    if (target.equals(one.parallelism())) {
      return wish == null && !now.scale().unproven() ? one.succeeded() : one;
    }
    if (CauseRules.hasNewReason(old, now)) {
      return one.failed(cause, now.reason());
    }
    return cause.code() == Code.USER
        ? one.failed(cause, "another command has replaced the rescale")
        : one.failed(JobCause.of(Code.JOB_ENDED), "the job is ending");
  }

  private static Operation ofDrain(ClusterState state, Operation one) {
    AgentId id = new AgentId(one.agent());
    AgentState agent = state.agent(id);
    if (agent != null && agent.drain() == null) {
      return one.failed(JobCause.of(Code.USER), "the drain was undone");
    }
    for (JobState job : state.jobs().values()) {
      if (Slots.of(job).stream().anyMatch(place -> place.agent().equals(id))) {
        return one;
      }
    }
    return one.succeeded();
  }
}

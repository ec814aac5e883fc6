package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.require;
import static io.cairn.coordinator.state.Invariants.same;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSavepoints;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.StopMode;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A savepoint happens beside the others, stays until a person deletes it, and is nobody's base. */
final class SavepointInvariants {
  private SavepointInvariants() {}

  /** What one event did to one job. */
  static void check(@Nullable JobState old, Event event, JobState job) {
    checkNow(job);
    if (old == null) {
      return;
    }
    boolean takenBack = event instanceof JobEvent.StopJob stop && stop.mode() == StopMode.CONTINUE;
    if (!takenBack && old.savepoints().stop() != null) {
      require(
          isSame(old, job),
          "a stop with a savepoint was forgotten: "
              + old.savepoints().stop()
              + " became "
              + job.savepoints().stop());
    }
    // A job that returns to a cut before it has a checkpoint of its own has begun at that cut.
    boolean returned =
        UpgradeInvariants.isDone(old, job)
            && old.versions().starting().toCut() != null
            && old.newestCompleted().isNone();
    require(
        returned || Objects.equals(provenOrigin(old), provenOrigin(job)),
        "where the job began was changed");
    for (CheckpointState was : old.checkpoints().values()) {
      CheckpointState now = job.checkpoint(was.id());
      if (was.kind().isSavepoint() && !same(was, now)) {
        require(
            now != null || was.status() == CheckpointStatus.DISCARDED,
            "a savepoint that has files was forgotten");
        if (now != null && was.status() != now.status()) {
          checkChange(old, event, job, was, now);
        }
      }
    }
  }

  private static @Nullable RestoreOrigin provenOrigin(JobState job) {
    return job.savepoints().proven().origin();
  }

  /** Returns whether the job has the same request to stop, which may have been postponed. */
  private static boolean isSame(JobState old, JobState job) {
    JobSavepoints.Stop was = old.savepoints().stop();
    JobSavepoints.Stop now = job.savepoints().stop();
    return was != null
        && now != null
        && was.name().equals(now.name())
        && was.who().equals(now.who())
        && (was.notBeforeElapsedMillis() <= now.notBeforeElapsedMillis()
            || abortsAtEndOfInput(old, job));
  }

  /**
   * A job whose input has ended takes its savepoint without waiting for the pause to end. If that
   * savepoint is aborted too, the new pause can end before the previous one would have.
   */
  private static boolean abortsAtEndOfInput(JobState old, JobState job) {
    AttemptState attempt = old.attempt();
    boolean aborts = false;
    for (CheckpointState was : old.checkpoints().values()) {
      CheckpointState now = job.checkpoint(was.id());
      aborts |=
          was.kind() == CheckpointKind.FINAL_SAVEPOINT
              && was.status() != CheckpointStatus.ABORTED
              && now != null
              && now.status() == CheckpointStatus.ABORTED;
    }
    return aborts
        && attempt != null
        && attempt.sourcesAtEnd() == old.spec().graph().countOf(OperatorNode.Kind.SOURCE);
  }

  /**
   * The cut of another job from which a job restores must exist. The adoption of stored checkpoints
   * may find that it was deleted. All jobs are held meanwhile, and its end cancels such a job.
   */
  static void checkOrigins(ClusterState state) {
    if (OldLogInvariants.isAdopting(state)) {
      return;
    }
    for (JobState job : state.jobs().values()) {
      RestoreOrigin origin = job.savepoints().origin();
      if (origin != null && !job.status().isEnded() && job.newestCompleted().isNone()) {
        JobState source = state.job(origin.job());
        CheckpointState savepoint = source == null ? null : source.checkpoint(origin.savepoint());
        require(
            savepoint != null && savepoint.status() == CheckpointStatus.COMPLETED,
            job.id() + " restores from a cut that is gone");
        require(
            job.lastCheckpoint().compareTo(origin.savepoint()) >= 0,
            "ids below those of the job that took the savepoint");
      }
    }
  }

  private static void checkNow(JobState job) {
    Set<String> names = new HashSet<>();
    int withFiles = 0;
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      SavepointInfo info = checkpoint.savepoint();
      require((info != null) == checkpoint.kind().isSavepoint(), "a savepoint without a name");
      CheckpointState base = job.checkpoint(checkpoint.base());
      require(base == null || !base.kind().isSavepoint(), "a savepoint is a base");
      if (info != null) {
        require(checkpoint.base().isNone(), "a savepoint with a base");
        require(checkpoint.segments().size() == 0, "a savepoint holds segments of the job");
        require(
            checkpoint.status().hasEnded() || names.add(info.name()), "two savepoints of one name");
        withFiles += checkpoint.status() == CheckpointStatus.DISCARDED ? 0 : 1;
        checkSegments(checkpoint);
      }
    }
    require(withFiles <= ClusterLimits.USUAL.savepoints(), "too many savepoints");
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    require(
        newest == null
            || newest.kind() != CheckpointKind.SAVEPOINT
            || RequestContext.of(newest).servesRestarts(),
        "a savepoint of a running job is what it restores");
  }

  private static void checkSegments(CheckpointState savepoint) {
    for (TaskProgress row : savepoint.tasks().values()) {
      SnapshotHandle handle = row.handle();
      if (handle != null) {
        for (SegmentPath path : handle.segments()) {
          require(
              path.value().startsWith("segments/" + savepoint.id() + "-"),
              "a savepoint needs a file that is not its own");
        }
      }
    }
  }

  private static void checkChange(
      JobState old, Event event, JobState job, CheckpointState was, CheckpointState now) {
    if (was.status() == CheckpointStatus.COMPLETED) {
      require(
          event instanceof CheckpointEvent.SavepointDeleted deleted
              && was.savepoint() != null
              && deleted.name().equals(was.savepoint().name()),
          "a savepoint was given up without a person");
    }
    if (now.kind() == CheckpointKind.SAVEPOINT && now.status() == CheckpointStatus.ABORTED) {
      require(now.abort() != AbortReason.NEWER_COMPLETION, "a savepoint gave way to a checkpoint");
      // One that serves restarts must give way, because the attempt rolls its output back.
      require(
          now.abort() != AbortReason.NEWER_ATTEMPT
              || was.status().wantsAcks()
              || RequestContext.of(was).servesRestarts(),
          "a durable savepoint gave way to an attempt");
    }
    if (now.kind() == CheckpointKind.SAVEPOINT && now.status() == CheckpointStatus.COMPLETED) {
      require(old.newestCompleted().equals(job.newestCompleted()), "a savepoint is progress");
      // A waiting upgrade can switch versions after any event, which renews the restart budget.
      boolean switched = old.versions().pending() != null && job.versions().starting() != null;
      require(switched || old.budget().equals(job.budget()), "a savepoint is progress");
      for (CheckpointState other : old.checkpoints().values()) {
        require(
            other.id().equals(now.id())
                || job.status().isEnded()
                || other.equals(job.checkpoint(other.id())),
            "a savepoint changed checkpoint " + other.id());
      }
    }
  }
}

package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.event.VersionEvent;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AbortReason;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.FormerVersion;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.JobVersions;
import io.cairn.coordinator.checkpoint.state.PreviousVersion;
import io.cairn.coordinator.checkpoint.state.RestoreOrigin;
import io.cairn.coordinator.checkpoint.state.RestoreWish;
import io.cairn.coordinator.checkpoint.state.VersionHistory;
import io.cairn.coordinator.checkpoint.state.VersionStep;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules that return a job to a {@link PreviousVersion} together with the state of its cut. The
 * output since the cut is committed again. A rollback that keeps today's state needs no rules of
 * its own, because it is an upgrade to the old code.
 */
public final class RollbackRules {
  private RollbackRules() {}

  /** Returns the cut of a previous version, or null if it is gone. */
  public static NameHistory.@Nullable Stored cutOf(ClusterState state, PreviousVersion version) {
    JobState job = state.job(version.job());
    CheckpointState cut = job == null ? null : job.checkpoint(version.cut());
    return job != null && cut != null && cut.status() == CheckpointStatus.COMPLETED
        ? new NameHistory.Stored(job, cut)
        : null;
  }

  static Verdict returnToCut(ClusterState state, VersionEvent.ReturnToCut event) {
    JobState job = state.existing(event.job());
    PreviousVersion version = job.versions().history().version(event.version());
    if (version == null) {
      return Verdict.notFound(
          state,
          "%s has no previous version %d; 'cairn job versions' lists those that are kept"
              .formatted(job.id(), event.version()));
    }
    NameHistory.Stored cut = cutOf(state, version);
    if (cut == null) {
      return Verdict.conflict(
          state,
          "the cut of version %d is not kept; roll back on today's state, or start from a savepoint"
              .formatted(version.number()));
    }
    String obstacle = obstacle(state, job, cut);
    if (obstacle != null) {
      return Verdict.conflict(state, obstacle);
    }
    String reason =
        "rolled back to version %d and %s%s"
            .formatted(
                version.number(), cut.shown(), event.who().isEmpty() ? "" : " by " + event.who());
    return job.status().isEnded() || !version.job().equals(job.id())
        ? asNewJob(state, job, version, cut, reason)
        : inPlace(state, job, version, reason);
  }

  private static @Nullable String obstacle(
      ClusterState state, JobState job, NameHistory.Stored cut) {
    JobState last = state.jobNamed(job.spec().name());
    if (last != null && !last.id().equals(job.id())) {
      return last.id() + " has the name " + job.spec().name() + " now; roll that job back instead";
    }
    if (cut.job().files().lacks(cut.checkpoint().segments())) {
      return "files of " + cut.shown() + " are missing or damaged; see 'cairn checkpoint verify'";
    }
    return job.status().isEnded() ? null : UpgradeRules.busy(state, job);
  }

  /** The job keeps its id, its slots, and the files on its agents. */
  private static Verdict inPlace(
      ClusterState state, JobState job, PreviousVersion version, String reason) {
    String lack = Slots.lack(state, job, version.spec().graph());
    if (lack != null) {
      return Verdict.conflict(state, lack);
    }
    AbortCause cause = AbortCause.of(AbortReason.NEWER_ATTEMPT, reason);
    // COMMIT POINT: a COMMITTING checkpoint is aborted too, so none of the bad version can follow.
    ClusterState next = Ending.abortAll(state, job, open -> open.kind().isProgress(), cause);
    next = AttemptEnd.withReason(next, next.existing(job.id()), reason, cause);
    next = HoldRules.backTo(next, next.existing(job.id()), version.cut());
    JobState old = next.existing(job.id()).withVersion(version.spec()).withBadRecords(List.of());
    JobVersions versions =
        old.versions()
            .with(leaving(state, job, version))
            .returnedTo(version, job.existing(version.cut()).attempt());
    next = Retention.subsume(next.with(old.withVersions(versions)), job.id());
    return Verdict.accepted(next, job.id().value());
  }

  /** A job that has ended cannot run again, and none can go back to a checkpoint of another. */
  private static Verdict asNewJob(
      ClusterState state,
      JobState job,
      PreviousVersion version,
      NameHistory.Stored cut,
      String reason) {
    ClusterState ended =
        job.status().isEnded() ? state : JobRules.end(state, job, JobStatus.CANCELLED, reason);
    JobSpec spec = version.spec().withPolicy(job.policy());
    RestoreWish wish = RestoreWish.continuing(List.copyOf(version.lacking()));
    Verdict verdict =
        SubmitRules.start(
            ended,
            spec,
            RestoreRules.from(state, cut, spec.graph(), wish),
            leaving(state, job, version).withStateOf(version.number()));
    return verdict.outcome().isAccepted() ? verdict : new Verdict(state, verdict.outcome());
  }

  /** The version that is left has no cut, because its state is given up. */
  private static VersionHistory leaving(ClusterState state, JobState job, PreviousVersion target) {
    VersionStep back = new VersionStep(target.number(), false);
    return job.versions()
        .history()
        .leaving(state, job.spec(), job, CheckpointId.NONE, back, List.of());
  }

  /**
   * Returns the history of a job that is submitted. It continues that of the name's last job, whose
   * version becomes a previous one if the code differs. A start without state begins a new history.
   */
  static VersionHistory continued(
      ClusterState state, Event.SubmitJob event, @Nullable RestoreOrigin origin) {
    JobState last = state.jobNamed(event.spec().name());
    RestoreWish wish = event.restore();
    if (last == null || wish == null || origin == null || !state.hasLevel(RuleLevel.ROLLBACK)) {
      return VersionHistory.EMPTY;
    }
    VersionHistory history = last.versions().history();
    boolean hasCut = origin.job().equals(last.id()) && wrote(last, origin.savepoint());
    return last.spec().hasCodeOf(event.spec())
        ? history
        : history.leaving(
            state,
            last.spec(),
            last,
            hasCut ? origin.savepoint() : CheckpointId.NONE,
            wish.step(),
            wish.dropped());
  }

  /** Returns whether the job's last version, and not a former one, has taken this checkpoint. */
  private static boolean wrote(JobState job, CheckpointId checkpoint) {
    FormerVersion writer = job.versions().of(job.existing(checkpoint).attempt());
    return writer == null || writer.spec().hasCodeOf(job.spec());
  }
}

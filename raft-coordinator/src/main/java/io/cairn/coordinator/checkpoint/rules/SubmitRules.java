package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobSavepoints;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Library;
import io.cairn.coordinator.checkpoint.state.LibraryUse;
import io.cairn.coordinator.checkpoint.state.Outcome;
import io.cairn.coordinator.checkpoint.state.RestoreOrigin;
import io.cairn.coordinator.checkpoint.value.JobId;
import org.jspecify.annotations.Nullable;

/** The rules for submitting a job. */
public final class SubmitRules {
  /** The maximum number of jobs in the state, including those that have ended. */
  static final int MAX_JOBS = 1_000;

  private SubmitRules() {}

  static Verdict submit(ClusterState state, Event.SubmitJob event) {
    Verdict refusal = refusal(state, event.spec());
    if (refusal != null) {
      return refusal;
    }
    RestoreRules.Resolved from =
        event.restore() == null
            ? RestoreRules.Resolved.EMPTY
            : RestoreRules.resolve(state, event.spec(), event.restore());
    if (from.isRefused()) {
      return Verdict.rejected(state, from.code(), from.why());
    }
    ClusterState room = makeRoom(state);
    if (room.jobs().size() >= MAX_JOBS) {
      return full(state);
    }
    JobId id = new JobId(room.lastJob() + 1);
    JobState submitted = BadRecordRules.inheriting(state, JobState.submitted(id, event.spec()));
    JobState job = from.origin() == null ? submitted : begun(room, submitted, from.origin());
    return Verdict.accepted(room.withLastJob(id.value()).with(job), id.value());
  }

  /**
   * Returns a refusal if a job with the same name has not ended, or if the file of a library may be
   * deleted at any time. Otherwise it returns null.
   */
  static @Nullable Verdict refusal(ClusterState state, JobSpec spec) {
    JobState sameName = state.jobNamed(spec.name());
    if (sameName != null && !sameName.status().isEnded()) {
      return Verdict.conflict(
          state, sameName.id() + " is called " + spec.name() + " and has not ended");
    }
    return unusableLibrary(state, spec);
  }

  /** Returns a refusal if the file of a library may be deleted at any time, or else null. */
  static @Nullable Verdict unusableLibrary(ClusterState state, JobSpec spec) {
    if (spec.libraries().isEmpty()) {
      return null;
    }
    LibraryUse use = new LibraryUse(state);
    for (Library library : spec.libraries()) {
      if (!use.isUsable(library)) {
        return Verdict.conflict(
            state,
            "the library " + library.shown() + " was unused for too long; submit the job again");
      }
    }
    return null;
  }

  static Verdict full(ClusterState state) {
    return Verdict.rejected(
        state,
        Outcome.Code.LIMIT,
        "the cluster has "
            + MAX_JOBS
            + " jobs that have not ended or have savepoints; end one of them, or delete its"
            + " savepoints, first");
  }

  /**
   * Returns a copy of the job that records its origin. The origin is the savepoint or checkpoint
   * that the job starts from. The job's checkpoint ids and deployment (attempt) numbers continue
   * above those of the origin, so the ids that user code sees only increase.
   */
  private static JobState begun(ClusterState state, JobState submitted, RestoreOrigin origin) {
    CheckpointState savepoint = state.existing(origin.job()).existing(origin.savepoint());
    return submitted
        .withSavepoints(
            new JobSavepoints(
                null, origin.unproven(state.members().format() >= RestoreOrigin.PROOF_LEVEL)))
        .withCounters(
            submitted
                .counters()
                .withLastCheckpoint(savepoint.id())
                .withLastAttempt(savepoint.attempt()));
  }

  /**
   * Makes room if the state already holds {@link #MAX_JOBS} jobs, by forgetting the oldest ended
   * job. A job is skipped if it has savepoints, if it has files that are waiting to be deleted, or
   * if another job still restores from it.
   */
  static ClusterState makeRoom(ClusterState state) {
    if (state.jobs().size() < MAX_JOBS) {
      return state;
    }
    for (JobState job : state.jobs().values()) {
      if (job.status().isEnded()
          && job.files().condemned().size() == 0
          && job.checkpoints().live().values().stream().noneMatch(SavepointRules::hasFiles)
          && RestoreRules.user(state, job.id(), any -> true) == null) {
        return state
            .withJobs(state.jobs().minus(job.id()))
            .withHistory(state.history().minusJob(job));
      }
    }
    return state;
  }
}

package io.cairn.coordinator.state.rules.jobs;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.FormerVersion;
import io.cairn.coordinator.state.model.JobSavepoints;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobVersions;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.model.LibraryUse;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.restores.Forgetting;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.rules.restores.RestoreRules;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules for submitting a job. */
public final class SubmitRules {

  private SubmitRules() {}

  public static Verdict submit(ClusterState state, JobEvent.SubmitJob event) {
    Verdict refusal = refusal(state, event.spec());
    if (refusal != null) {
      return refusal;
    }

    RestoreRules.Resolved from =
        event.restore() == null
            ? RestoreRules.Resolved.EMPTY
            : RestoreRules.resolve(state, event.spec(), event.restore());
    Verdict started = start(state, event.spec(), from, continued(state, event, from.origin()));
    boolean beginsName =
        event.restore() != null && from.origin() == null && state.hasLevel(RuleLevel.UNKNOWN_NAMES);
    return ListOwners.after(beginsName ? beginningName(started) : started, event);
  }

  private static Verdict beginningName(Verdict started) {
    if (!(started.outcome() instanceof Outcome.Accepted accepted)) {
      return started;
    }
    JobState job = started.next().existing(new JobId(accepted.id()));
    JobState marked = job.withSavepoints(job.savepoints().withBeginsName(true));
    return new Verdict(started.next().with(marked), accepted);
  }

  /** Creates a job whose name is free. */
  public static Verdict start(
      ClusterState state, JobSpec wanted, RestoreRules.Resolved from, VersionHistory history) {
    if (from.isRefused()) {
      return Verdict.rejected(state, from.code(), from.why());
    }
    RestoreOrigin origin = from.origin();
    JobSpec spec = WithoutCheckpoints.fitted(state, wanted, origin);
    Verdict refusal = WithoutCheckpoints.refusal(state, spec.graph(), spec.policy());
    if (refusal != null) {
      return refusal;
    }
    ClusterState room =
        Forgetting.makeRoom(state, spec.name(), origin == null ? null : origin.job());
    if (room == null) {
      return full(state);
    }
    JobId id = new JobId(room.lastJob() + 1);
    JobState submitted =
        BadRecordRules.inheriting(state, ListOwners.inheriting(state, JobState.submitted(id, spec)))
            .withVersions(JobVersions.NONE.with(history));
    ClusterState next = room.withLastJob(id.value());
    return Verdict.accepted(
        origin == null
            ? next.with(submitted)
            : committingFor(next, origin).with(begun(room, submitted, origin)),
        id.value());
  }

  /** Records that the new job commits the output in a SAVEPOINT, which its own job never did. */
  private static ClusterState committingFor(ClusterState state, RestoreOrigin origin) {
    JobState source = state.existing(origin.job());
    CheckpointState from = source.existing(origin.savepoint());
    boolean commits =
        state.hasLevel(RuleLevel.NAME_HISTORY)
            && from.kind() == CheckpointKind.SAVEPOINT
            && !origin.leavesTransactions()
            && NameHistory.continuesExactly(state, source, from);
    return commits
        ? state.with(source.withSavepoints(source.savepoints().withCommittedByOther(from.id())))
        : state;
  }

  /**
   * Returns whether a coordinator of release 0.4.0 or earlier would halt at this submission. Such a
   * coordinator may forget the very job from which the new one starts.
   */
  public static boolean haltsOlderReleases(ClusterState state, JobEvent.SubmitJob event) {
    if (state.hasLevel(RuleLevel.NAME_HISTORY)
        || event.restore() == null
        || refusal(state, event.spec()) != null) {
      return false;
    }
    RestoreOrigin origin = RestoreRules.resolve(state, event.spec(), event.restore()).origin();
    ClusterState room = Forgetting.makeRoom(state, event.spec().name(), null);
    return origin != null && room != null && room.job(origin.job()) == null;
  }

  /**
   * Returns a refusal if a job with the same name has not ended, or if the file of a library may be
   * deleted at any time. Otherwise it returns null.
   */
  public static @Nullable Verdict refusal(ClusterState state, JobSpec spec) {
    JobState sameName = state.jobNamed(spec.name());
    if (sameName != null && !sameName.status().isEnded()) {
      return Verdict.conflict(
          state, sameName.id() + " is called " + spec.name() + " and has not ended");
    }
    return unusableLibrary(state, spec);
  }

  /** Returns a refusal if the file of a library may be deleted at any time, or else null. */
  public static @Nullable Verdict unusableLibrary(ClusterState state, JobSpec spec) {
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

  public static Verdict full(ClusterState state) {
    return Verdict.rejected(
        state,
        Outcome.Code.LIMIT,
        "the cluster has "
            + state.limits().jobs()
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
    return ProtocolSteps.skipIds(submitted, lastUsedId(state, submitted.spec(), origin))
        .withSavepoints(
            new JobSavepoints(
                null, origin.unproven(state.members().format() >= SinceLevel.DROPPED_STATES)))
        .withCounters(submitted.counters().withLastAttempt(savepoint.attempt()));
  }

  /**
   * Returns the checkpoint id above which a new job continues. Flink's sinks for tables skip a
   * commit whose id the table has already seen, so a Flink job also skips the ids that were used
   * after its origin.
   */
  private static CheckpointId lastUsedId(ClusterState state, JobSpec spec, RestoreOrigin origin) {
    if (!state.hasLevel(RuleLevel.UNUSED_CHECKPOINT_IDS) || !spec.graph().assignsState()) {
      return origin.savepoint();
    }
    return Stream.concat(
            Stream.of(state.existing(origin.job())), NameHistory.jobs(state, spec.name()).stream())
        .map(JobState::lastCheckpoint)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /**
   * Returns the history of a job that is submitted. It continues that of the name's last job, whose
   * version becomes a previous one if the code differs. A start without state begins a new history.
   */
  private static VersionHistory continued(
      ClusterState state, JobEvent.SubmitJob event, @Nullable RestoreOrigin origin) {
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

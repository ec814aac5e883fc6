package io.cairn.coordinator.state.rules.oldlog;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.Recovery;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.event.OldLogEvent.AdoptedCheckpoint;
import io.cairn.coordinator.state.event.OldLogEvent.DeletedCheckpoint;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSavepoints;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.JobVersions;
import io.cairn.coordinator.state.model.OldLog;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.rules.restores.Forgetting;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.value.JobId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds a job from the checkpoints in the blob store, because the {@linkplain OldLogRules log is
 * an old copy}. The job gets the code, the parallelism and the settings of its newest checkpoint.
 *
 * <p>All that the log knew of the job's files is dropped, including their marks for deletion. The
 * old log may have condemned segments on which the stored checkpoints build. Files that no adopted
 * checkpoint needs become orphans.
 */
public final class AdoptionRules {

  private AdoptionRules() {}

  public static Verdict adopt(ClusterState state, OldLogEvent.CheckpointsAdopted event) {
    OldLog old = state.oldLog();
    if (old == null || old.caughtUp()) {
      return OldLogRules.notAdopting(state);
    }
    if (!event.checkpoints().stream().allMatch(AdoptionRules::isWhole)) {
      return Verdict.invalid(state, "a checkpoint of " + event.job() + " is incomplete");
    }
    AdoptedCheckpoint newest =
        event.checkpoints().stream()
            .filter(each -> each.kind().isProgress() || each.servesRestarts())
            .max(Comparator.comparing(each -> each.acks().checkpoint()))
            .orElse(null);
    JobState known = state.job(event.job());
    ClusterState next = state;
    if (known == null) {
      if (newest == null) {
        return Verdict.ignored(state, event.job() + " has committed no output");
      }
      known = JobState.submitted(event.job(), newest.spec());
      next = wasSkipped(state, event.job()) ? withoutJobsAbove(state, event.job()) : state;
      // To exceed the limit of jobs does less harm than to lose a job.
      next =
          Objects.requireNonNullElse(Forgetting.makeRoom(next, newest.spec().name(), null), next);
    }
    JobState job = withCheckpoints(state, asAt(known, newest), event.checkpoints());
    next = next.withLastJob(Math.max(event.job().value(), next.lastJob()));
    next = next.withHistory(next.history().minusJob(known)).with(job);
    if (newest != null && newest.servesRestarts()) {
      next =
          ProtocolSteps.apply(
              next, job.id(), new Recovery.GoForward(newest.acks().checkpoint(), ""));
    }
    if (known.status() == JobStatus.CANCELLED) {
      next = JobRules.end(next, job, JobStatus.CANCELLED, known.reason());
    }
    return Verdict.accepted(endReplaced(next, job.spec().name()));
  }

  /**
   * Returns whether this log has never allocated a job id, so that the job cannot be a forgotten
   * one. A backup may hold a restore that had never committed, and that skips the ids of lost jobs.
   */
  public static boolean isUnallocated(ClusterState state, JobId id) {
    return id.value() > state.lastJob() || wasSkipped(state, id);
  }

  private static boolean wasSkipped(ClusterState state, JobId id) {
    for (JobState job : state.jobs().values()) {
      long distance = job.id().value() - id.value();
      if (distance > 0 && distance <= job.savepoints().skippedJobs()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Takes back the restore that has skipped the id of a lost job, and all later submissions. None
   * of them had committed when the log was copied, so their jobs have never run.
   */
  private static ClusterState withoutJobsAbove(ClusterState state, JobId lost) {
    ClusterState next = state.withLastJob(lost.value());
    for (JobState job : state.jobs().values()) {
      if (job.id().compareTo(lost) > 0) {
        if (job.hasRequestedCheckpoints()) {
          return state;
        }
        next = next.withJobs(next.jobs().minus(job.id()));
      }
    }
    return next;
  }

  private static boolean isWhole(AdoptedCheckpoint stored) {
    List<Ack> acks = stored.acks().acks();
    return acks.size() == stored.spec().graph().taskCount()
        && IntStream.range(0, acks.size()).allMatch(task -> acks.get(task).task() == task)
        && stored.kind().isSavepoint() != stored.savepoint().isEmpty();
  }

  /** Returns the job as it was at its newest checkpoint. */
  private static JobState asAt(JobState known, @Nullable AdoptedCheckpoint newest) {
    if (newest == null || newest.acks().checkpoint().compareTo(known.newestCompleted()) < 0) {
      return known;
    }
    // A job that has ended runs once more, because its sinks may not have committed the end.
    JobSavepoints.Stop stop =
        newest.kind() == CheckpointKind.FINAL_SAVEPOINT
            ? new JobSavepoints.Stop(newest.savepoint(), "")
            : null;
    return ProtocolSteps.skipIds(
            JobState.submitted(known.id(), newest.spec()), known.lastCheckpoint())
        .withCounters(known.counters())
        .withListOwner(known.listOwner())
        .withBadRecords(
            known.badRecords().stream()
                .filter(each -> newest.spec().graph().operator(each.operator()) != null)
                .toList())
        .withDraining(newest.kind() == CheckpointKind.FINAL)
        .withSavepoints(new JobSavepoints(stop, null));
  }

  private static JobState withCheckpoints(
      ClusterState state, JobState known, List<AdoptedCheckpoint> stored) {
    TreeMap<Attempt, JobSpec> writers = new TreeMap<>();
    for (AdoptedCheckpoint each : stored) {
      writers.put(each.acks().attempt(), each.spec().withPolicy(known.spec().policy()));
    }
    boolean oneVersion = writers.values().stream().allMatch(known.spec()::equals);
    JobState job =
        ProtocolSteps.adopt(state, known, stored.stream().map(AdoptionRules::stored).toList())
            .withVersions(oneVersion ? JobVersions.NONE : JobVersions.ofWriters(writers))
            .withScale(JobScale.NONE);
    return OldLogRules.held(state, job, writers.isEmpty() ? Attempt.NONE : writers.lastKey());
  }

  private static Recovery.Stored stored(AdoptedCheckpoint found) {
    return new Recovery.Stored(
        found.acks().checkpoint(),
        found.kind(),
        found.acks().attempt(),
        found.acks().acks(),
        found.requestedWallMillis(),
        found.metadata(),
        found.kind().isSavepoint() ? new SavepointInfo(found.savepoint(), "", "") : null,
        new RequestContext(found.floors(), found.spec().policy(), found.servesRestarts()));
  }

  /**
   * Forgets the checkpoints that lost entries have deleted, and cancels each job that would start
   * from a checkpoint which is gone. Such a job must have ended, or the deletion would have been
   * refused.
   */
  static ClusterState withoutDeleted(ClusterState state, List<DeletedCheckpoint> deleted) {
    ClusterState next = state;
    for (DeletedCheckpoint each : deleted) {
      if (next.job(each.job()) != null) {
        next = ProtocolSteps.apply(next, each.job(), new Recovery.Disown(each.checkpoint()));
      }
    }
    for (JobId id : state.jobs().entries().keySet()) {
      JobState job = next.existing(id);
      if (!job.status().isEnded() && !canStart(next, job)) {
        String reason = "its checkpoints were deleted after the log was copied";
        next = JobRules.end(next, job, JobStatus.CANCELLED, reason);
      }
    }
    return next;
  }

  private static boolean canStart(ClusterState state, JobState job) {
    if (!job.newestCompleted().isNone()) {
      return isCompleted(job, job.newestCompleted());
    }
    RestoreOrigin origin = job.savepoints().origin();
    return origin == null || isCompleted(state.job(origin.job()), origin.savepoint());
  }

  private static boolean isCompleted(@Nullable JobState job, CheckpointId id) {
    return job != null && job.checkpoints().isCompleted(id);
  }

  /** Only one job of a name runs at a time, so all but the last one must have ended. */
  private static ClusterState endReplaced(ClusterState state, String name) {
    List<JobState> newestFirst = NameHistory.jobs(state, name);
    String reason = newestFirst.get(0).id() + " has taken its name after the log was copied";
    ClusterState next = state;
    for (JobState job : newestFirst.subList(1, newestFirst.size())) {
      next = job.status().isEnded() ? next : JobRules.end(next, job, JobStatus.CANCELLED, reason);
    }
    return next;
  }
}

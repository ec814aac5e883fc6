package io.cairn.coordinator.state.rules.restores;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CommittedOutput;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.ForgottenName;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobVersions;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.SavepointName;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The history of one job name: how far the jobs with this name have committed their output, and
 * which stored state matches that output. A job that starts from any other state repeats or loses
 * output. The history is derived from one version of the replicated state.
 *
 * @param last the last job with the name, or null if there was none or it has been forgotten
 * @param output how far the output has been committed, or null if nothing has been
 */
public record NameHistory(
    ClusterState state, String name, @Nullable JobState last, @Nullable CommittedOutput output) {
  /** A checkpoint or savepoint, and the job that took it. */
  public record Stored(JobState job, CheckpointState checkpoint) {
    /** Returns a description such as {@code savepoint nightly of job-3}. */
    public String shown() {
      SavepointInfo info = checkpoint.savepoint();
      return (info == null ? "checkpoint " + checkpoint.id() : "savepoint " + info.name())
          + " of "
          + job.id();
    }

    boolean is(JobId id, CheckpointId checkpointId) {
      return job.id().equals(id) && checkpoint.id().equals(checkpointId);
    }
  }

  public static NameHistory of(ClusterState state, String name) {
    ForgottenName forgotten = state.names().get(name);
    if (forgotten != null) {
      return new NameHistory(state, name, null, forgotten.output());
    }
    JobState last = state.jobNamed(name);
    return new NameHistory(state, name, last, last == null ? null : outputOf(state, last));
  }

  /** Returns the known jobs with this name, the newest first. */
  public static List<JobState> jobs(ClusterState state, String name) {
    return state.jobs().entries().values().stream()
        .filter(job -> job.spec().name().equals(name))
        .sorted(Comparator.comparing(JobState::id).reversed())
        .toList();
  }

  /**
   * Returns the histories that may {@linkplain #dependsOn depend on} a savepoint of these jobs.
   * Besides the jobs' own names, these are the names that started from one of the jobs.
   */
  public static List<NameHistory> around(ClusterState state, Set<JobId> jobs) {
    Set<String> names = new TreeSet<>();
    for (JobState job : state.jobs().values()) {
      CommittedOutput output = outputOf(state, job);
      if (output != null && jobs.contains(output.job())) {
        names.add(job.spec().name());
      }
    }
    for (ForgottenName forgotten : state.names().entries().values()) {
      CommittedOutput output = forgotten.output();
      if (output != null && jobs.contains(output.job())) {
        names.add(forgotten.name());
      }
    }
    return names.stream().map(name -> of(state, name)).toList();
  }

  /**
   * Returns how far a job has committed its output. Before its first checkpoint, that is the state
   * from which it started, because its sinks commit the transactions in that state.
   */
  public static @Nullable CommittedOutput outputOf(ClusterState state, JobState job) {
    CheckpointId byOther = job.savepoints().committedByOther();
    CheckpointId newest =
        byOther.compareTo(job.newestCompleted()) > 0 ? byOther : job.newestCompleted();
    if (!newest.isNone()) {
      CheckpointState checkpoint = job.checkpoint(newest);
      boolean end = checkpoint != null && checkpoint.kind() == CheckpointKind.FINAL;
      return new CommittedOutput(state.clusterId(), job.id(), newest, end);
    }
    RestoreOrigin origin = job.savepoints().origin();
    if (origin != null) {
      return new CommittedOutput(state.clusterId(), origin.job(), origin.savepoint(), false);
    }
    ForeignCheckpoint foreign = job.savepoints().foreign();
    return foreign == null
        ? null
        : new CommittedOutput(foreign.clusterId(), foreign.job(), foreign.checkpoint(), false);
  }

  /**
   * Returns whether a job can start from this COMPLETED checkpoint or savepoint of an ended job
   * without repeating or losing that job's output.
   *
   * <p>That holds for a SAVEPOINT only if it is newer than the committed output, and the job has
   * not restarted since. The next job then commits the transactions in the savepoint. A restart
   * rolls them back.
   */
  public static boolean continuesExactly(
      ClusterState state, JobState job, CheckpointState checkpoint) {
    CommittedOutput output = outputOf(state, job);
    int order =
        output == null || !output.isOf(state.clusterId(), job.id())
            ? 1
            : checkpoint.id().compareTo(output.checkpoint());
    return order == 0
        || (order > 0
            && (checkpoint.attempt().equals(job.attemptNumber())
                || job.spec().graph().sinks().length == 0));
  }

  /** Returns the stored states from which the name can continue exactly, the newest first. */
  public List<Stored> matching() {
    List<Stored> matching = new ArrayList<>();
    if (last != null) {
      for (CheckpointState checkpoint : last.completed()) {
        if (continuesExactly(state, last, checkpoint)) {
          matching.add(0, new Stored(last, checkpoint));
        }
      }
    }
    JobState source = source();
    if (output != null && source != null && (last == null || !source.id().equals(last.id()))) {
      CheckpointState origin = source.checkpoint(output.checkpoint());
      if (origin != null && origin.status() == CheckpointStatus.COMPLETED) {
        matching.add(new Stored(source, origin));
      }
    }
    return matching;
  }

  /** Returns whether a job that starts from this checkpoint continues the name exactly. */
  public boolean matches(JobId job, CheckpointId checkpoint) {
    return matching().stream().anyMatch(stored -> stored.is(job, checkpoint));
  }

  /** Returns whether the name cannot continue exactly once this savepoint has been deleted. */
  public boolean dependsOn(JobId job, CheckpointId savepoint) {
    List<Stored> matching = matching();
    return output != null && matching.size() == 1 && matching.get(0).is(job, savepoint);
  }

  /**
   * Returns the imported savepoint from which the last job has started, unless that job has state
   * of its own. An import has the ids of its original, so the original seems to match too.
   */
  @Nullable ForeignCheckpoint pendingImport() {
    ForeignCheckpoint from = last == null ? null : last.savepoints().foreign();
    return last != null
            && from != null
            && state.hasLevel(RuleLevel.SAFE_CHANGES)
            && last.newestCompleted().isNone()
            && isImport(from)
            && matching().stream().noneMatch(stored -> stored.job().id().equals(last.id()))
        ? from
        : null;
  }

  /**
   * Returns whether a savepoint has the ids of a checkpoint of this cluster, but another directory.
   */
  boolean isImport(ForeignCheckpoint from) {
    JobState writer = from.clusterId().equals(state.clusterId()) ? state.job(from.job()) : null;
    CheckpointState original = writer == null ? null : writer.checkpoint(from.checkpoint());
    SavepointInfo info = original == null ? null : original.savepoint();
    return original != null
        && from.directory().contains("savepoints/")
        && (info == null
            || !from.directory().endsWith(SavepointName.directory(info.name(), original.id())));
  }

  /** Returns the job whose checkpoint matches the committed output, if this cluster knows it. */
  public @Nullable JobState source() {
    return output != null && output.clusterId().equals(state.clusterId())
        ? state.job(output.job())
        : null;
  }

  /**
   * Returns the newest state that is older than the committed output, or null if none is left. A
   * checkpoint is preferred to a SAVEPOINT, whose transactions may have been rolled back.
   */
  public @Nullable Stored newestOlder() {
    JobState job = source();
    CheckpointId limit = output == null ? CheckpointId.NONE : output.checkpoint();
    while (job != null) {
      JobVersions versions = job.versions();
      Optional<CheckpointState> best =
          job.completed().stream()
              .filter(checkpoint -> !versions.isAbandoned(checkpoint.attempt()))
              .filter(checkpoint -> checkpoint.id().compareTo(limit) < 0)
              .max(
                  Comparator.comparing((CheckpointState each) -> each.kind().isProgress())
                      .thenComparing(CheckpointState::id));
      if (best.isPresent()) {
        return new Stored(job, best.get());
      }
      RestoreOrigin origin = job.savepoints().origin();
      job = origin == null ? null : state.job(origin.job());
    }
    return null;
  }
}

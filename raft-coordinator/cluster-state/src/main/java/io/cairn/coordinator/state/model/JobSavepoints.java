package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a job's state that records what the job started from, whether it is to stop with a
 * savepoint, and how it is rescaled. The savepoints themselves are among the job's checkpoints.
 *
 * @param stop the pending request to stop with a savepoint, or null
 * @param origin the savepoint or checkpoint of this cluster from which the job was submitted, or
 *     null
 * @param scale the parallelism that a user has requested but that is not in effect yet, and the
 *     parallelisms that the job had earlier
 * @param foreign the checkpoint of another cluster from which the job started, or null
 * @param foreignParallelism the parallelism of each operator in that checkpoint, if the job was
 *     rescaled before it had a checkpoint of its own; otherwise empty
 * @param committedByOther the newest SAVEPOINT of this job from which another job has started after
 *     this one had ended, or NONE. That job's sinks commit the savepoint's output
 * @param skippedJobs how many ids directly below this job's were skipped for the other cluster. It
 *     is 0 once the job has a checkpoint of its own
 * @param beginsName whether the job was meant to continue its name, of which the cluster knows no
 *     output. A sink that finds such output from another cluster then refuses the job
 */
@Editable
public record JobSavepoints(
    @Field(17) @Nullable Stop stop,
    @Field(18) @Nullable RestoreOrigin origin,
    @Field(value = 22, sparse = true) JobScale scale,
    @Field(28) @Nullable ForeignCheckpoint foreign,
    @Field(value = 56, level = RuleLevel.KEPT_SLOTS) List<Integer> foreignParallelism,
    @Field(value = 57, level = RuleLevel.NAME_HISTORY) CheckpointId committedByOther,
    @Field(value = 62, level = RuleLevel.SKIPPED_JOBS) long skippedJobs,
    @Field(value = 64, level = RuleLevel.UNKNOWN_NAMES) boolean beginsName)
    implements JobSavepointsEdit.With {
  /** The value of a job that started without state and has no pending request. */
  public static final JobSavepoints NONE = new JobSavepoints(null, null);

  /** Creates the value of a job that was never rescaled. */
  public JobSavepoints(@Nullable Stop stop, @Nullable RestoreOrigin origin) {
    this(stop, origin, JobScale.NONE, null, List.of(), CheckpointId.NONE, 0, false);
  }

  /** Copies the list. */
  public JobSavepoints {
    foreignParallelism = List.copyOf(foreignParallelism);
  }

  /**
   * A user's request to stop the job with a savepoint. The request stays in force if the job
   * restarts.
   *
   * @param name the savepoint's name; if empty, a name is derived from the checkpoint's id
   * @param who the user's name
   * @param notBeforeElapsedMillis after an aborted savepoint, the job keeps running until this
   *     time, by the clock in the replicated state, and then tries to stop again
   */
  public record Stop(
      @Field(1) String name,
      @Field(2) String who,
      @Field(value = 3, level = 5) long notBeforeElapsedMillis) {
    /** Creates a request to stop at once. */
    public Stop(String name, String who) {
      this(name, who, 0);
    }

    public Stop notBefore(long elapsedMillis) {
      return new Stop(name, who, elapsedMillis);
    }
  }

  /**
   * Records that the job's code is compatible with the state that it started from. This is known
   * once all tasks run.
   */
  public JobSavepoints proven() {
    return origin == null || !origin.unproven() ? this : withOrigin(origin.unproven(false));
  }

  /**
   * Drops the locations of the task snapshots in the other cluster's checkpoint. These locations
   * are not needed once the job has completed a checkpoint of its own.
   */
  public JobSavepoints withoutForeignHandles() {
    return foreign == null
        ? this
        : withForeign(foreign.withoutHandles())
            .withForeignParallelism(List.of())
            .withSkippedJobs(0);
  }

  /** Adds the fields that are set to a hash. */
  void addTo(Hash64 hash) {
    if (stop != null) {
      hash.add("stop").add(stop.name()).add(stop.who());
      if (stop.notBeforeElapsedMillis() > 0) {
        hash.add(stop.notBeforeElapsedMillis());
      }
    }
    if (origin != null) {
      origin.addTo(hash);
    }
    scale.addTo(hash);
    if (!committedByOther.isNone()) {
      hash.add("committed").add(committedByOther.value());
    }
    if (foreign != null) {
      foreign.addTo(hash);
      foreignParallelism.forEach(hash::add);
    }
    if (beginsName) {
      hash.add("begins name");
    }
    if (skippedJobs > 0) {
      hash.add("skipped").add(skippedJobs);
    }
  }
}

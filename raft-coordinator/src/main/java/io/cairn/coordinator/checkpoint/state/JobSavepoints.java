package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Editable;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Hash64;
import org.jspecify.annotations.Nullable;

/**
 * What savepoints and cuts on request mean to a job, besides those among its checkpoints.
 *
 * @param stop the savepoint that it is to stop with; null: none
 * @param origin the savepoint or checkpoint that it was submitted from; null: it began otherwise
 * @param scale the parallelism that it is to have, and those it had
 * @param foreign the checkpoint of another cluster that it began from; null: it began otherwise
 */
@Editable
public record JobSavepoints(
    @Field(17) @Nullable Stop stop,
    @Field(18) @Nullable RestoreOrigin origin,
    @Field(value = 22, sparse = true) JobScale scale,
    @Field(28) @Nullable ForeignCheckpoint foreign)
    implements JobSavepointsEdit.With {
  /** Nothing. */
  public static final JobSavepoints NONE = new JobSavepoints(null, null, JobScale.NONE, null);

  /** Never rescaled. */
  public JobSavepoints(@Nullable Stop stop, @Nullable RestoreOrigin origin) {
    this(stop, origin, JobScale.NONE, null);
  }

  /**
   * A person wants the job to stop with a savepoint. It outlives attempts.
   *
   * @param name empty: derived from the checkpoint's id
   * @param who wants it, as they call themselves
   * @param notBeforeElapsedMillis after a savepoint that was aborted the job goes on until then
   */
  public record Stop(
      @Field(1) String name,
      @Field(2) String who,
      @Field(value = 3, level = 5) long notBeforeElapsedMillis) {
    /** At once. */
    public Stop(String name, String who) {
      this(name, who, 0);
    }

    public Stop notBefore(long elapsedMillis) {
      return new Stop(name, who, elapsedMillis);
    }
  }

  /** When all tasks run: the job's code fits the state that it began from. */
  public JobSavepoints proven() {
    return origin == null || !origin.unproven() ? this : withOrigin(origin.unproven(false));
  }

  /** When the job has a completed checkpoint of its own: where the other's files lie is past. */
  public JobSavepoints withoutForeignHandles() {
    return foreign == null ? this : withForeign(foreign.withoutHandles());
  }

  /** Adds nothing for what is not there. */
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
    if (foreign != null) {
      foreign.addTo(hash);
    }
  }
}

package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.value.Coded;

/** Why a checkpoint was requested. */
public enum CheckpointKind implements Coded {
  /** The job's checkpoint interval has passed. */
  PERIODIC,
  /** A user requested the checkpoint. */
  MANUAL,
  /**
   * The last checkpoint of a job whose input has ended. Operators emit their remaining output at
   * its barrier, and the job is FINISHED once the sinks have committed it. Because an ordinary
   * checkpoint does this work, ending a job needs no separate protocol.
   */
  FINAL,
  /**
   * A user requested a savepoint of a job that keeps running. The savepoint is kept until a user
   * deletes it, and sinks commit nothing for it.
   */
  SAVEPOINT,
  /** A savepoint with which a job stops before the end of its input. Sinks commit up to it. */
  FINAL_SAVEPOINT,
  /**
   * A user wants all tasks moved off an agent. The sources stop at the barrier, and the job
   * continues on other agents.
   */
  RELOCATION,
  /**
   * The job is being rescaled. The sources stop at the barrier, and the job continues with the new
   * parallelism.
   */
  RESCALE,
  /**
   * The job is being upgraded. The sources stop at the barrier, and the new version continues from
   * there.
   */
  UPGRADE;

  /**
   * Returns whether the checkpoint is self-contained, has a name, and is kept until a user deletes
   * it.
   */
  public boolean isSavepoint() {
    return this == SAVEPOINT || this == FINAL_SAVEPOINT;
  }

  /**
   * Returns whether the checkpoint is the cut of a change: a drain, a rescale, an upgrade or a stop
   * with a savepoint. The sources emit nothing after its barrier.
   */
  public boolean isCut() {
    return this == RELOCATION || this == RESCALE || this == UPGRADE || this == FINAL_SAVEPOINT;
  }

  /** Returns whether the job ends with this checkpoint. */
  public boolean endsJob() {
    return this == FINAL || this == FINAL_SAVEPOINT;
  }

  /**
   * Returns whether the checkpoint may be unaligned, which makes in-flight records part of its
   * state. The end of a job, a rescale, an upgrade and a savepoint all need a checkpoint without
   * in-flight records.
   */
  public boolean mayBeUnaligned() {
    return this == PERIODIC || this == MANUAL || this == RELOCATION;
  }

  /**
   * Returns whether the job's progress depends on the checkpoint. Later checkpoints build on such a
   * checkpoint, a restart restores it, and sinks commit up to it. If it fails, that counts against
   * the failures that the job tolerates. The result is true for every kind except SAVEPOINT.
   */
  public boolean isProgress() {
    return this != SAVEPOINT;
  }
}

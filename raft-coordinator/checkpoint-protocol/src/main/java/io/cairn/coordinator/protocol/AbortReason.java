package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.value.Coded;

/** Why a checkpoint was aborted. */
public enum AbortReason implements Coded {
  /** The checkpoint did not complete within its timeout. */
  TIMEOUT,
  /** A task could not take its snapshot. */
  DECLINED,
  /** The job was deployed again, so the tasks that were taking the checkpoint no longer exist. */
  NEWER_ATTEMPT,
  /** A newer checkpoint completed. */
  NEWER_COMPLETION,
  /** The checkpoint's metadata could not be written in time. */
  METADATA_FAILED,
  /** A task failed or its agent was lost before all acks had arrived. */
  TASK_LOST,
  /** The job ended. */
  JOB_ENDED,
  /** A user aborted the checkpoint. */
  PERSON,
  /** Files that the checkpoint refers to are missing from the blob store. */
  FILES_GONE;

  /**
   * Returns whether this reason counts against the number of failed checkpoints that the job's
   * settings tolerate.
   */
  public boolean isFailure() {
    return this == TIMEOUT || this == DECLINED || this == METADATA_FAILED;
  }
}

package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Coded;
import io.cairn.coordinator.checkpoint.value.Field;

/** Why a checkpoint was aborted. */
public enum AbortReason implements Coded {
  /** The policy's budget was used up. */
  TIMEOUT,
  /** A task could not take it. */
  DECLINED,
  /** A newer attempt began. */
  NEWER_ATTEMPT,
  /** A newer checkpoint completed. */
  NEWER_COMPLETION,
  /** Its metadata could not be written in time. */
  METADATA_FAILED,
  /** A task failed or its agent was lost before all acks were in. */
  TASK_LOST,
  /** The job ended. */
  JOB_ENDED,
  /** A person asked for it. */
  PERSON,
  /** Files that it refers to are gone from the blob store. */
  @Field(level = 5)
  FILES_GONE;

  /** Whether the checkpoint failed of itself: it counts against what the policy tolerates. */
  public boolean isFailure() {
    return this == TIMEOUT || this == DECLINED || this == METADATA_FAILED;
  }
}

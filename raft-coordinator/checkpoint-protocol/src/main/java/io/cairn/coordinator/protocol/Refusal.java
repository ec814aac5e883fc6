package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import org.jspecify.annotations.Nullable;

/**
 * Why a command has changed nothing. The caller words that for people.
 *
 * @param checkpoint the checkpoint that the reason is about, or NONE
 * @param task the task that the reason is about, or {@link AbortCause#NO_TASK}
 * @param segment the segment that the reason is about, or null
 */
public record Refusal(
    Reason reason, CheckpointId checkpoint, int task, @Nullable SegmentPath segment) {
  /** The kinds of refusal. */
  public enum Reason {
    /** The checkpoint never existed, or has been forgotten. */
    UNKNOWN_CHECKPOINT,
    /** The checkpoint's status or kind does not allow the command. */
    WRONG_STATUS,
    /** The sender belongs to another attempt than the one that takes the checkpoint. */
    OTHER_ATTEMPT,
    /** The checkpoint has no such task. */
    UNKNOWN_TASK,
    /** The state already says what the command says. */
    REPEATED,
    /** An ack for a savepoint names a segment that was not written for that savepoint. */
    NOT_SELF_CONTAINED,
    /** A segment is known to be missing from the blob store. */
    MISSING_SEGMENT,
    /** An ack names a segment that may be deleted at any moment. */
    UNPROTECTED_SEGMENT,
    /** The metadata has no bytes. */
    EMPTY_METADATA,
    /** A task has not even stored its snapshot on its own disk. */
    NO_LOCAL_SNAPSHOT,
    /** The newest completed checkpoint is not the one that the sender expected. */
    OUTDATED,
    /** The checkpoint is about to complete, and the command has to wait for that. */
    COMMITTING,
    /** The job needs the checkpoint for its next restart. */
    RESTORE_POINT,
    /** The checkpoint still has files that must not be forgotten. */
    HAS_FILES
  }
}

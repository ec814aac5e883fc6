package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A command that takes time, and its outcome.
 *
 * @param kind CHECKPOINT, SAVEPOINT, STOP, CANCEL, START, RESTART, RESCALE, UPGRADE, ROLLBACK, MOVE
 *     or DRAIN
 * @param status PENDING, and in the end SUCCEEDED or FAILED
 * @param begunAt in milliseconds since 1970
 * @param endedAt absent while it is pending
 * @param jobId the job that carries it out, which a restart or a rollback may have created; absent
 *     for a drain
 * @param job that job's name, as long as the cluster knows the job
 * @param agent the agent that is drained
 * @param checkpointId the checkpoint that it takes, or at which the job has stopped or switched
 * @param savepoint that checkpoint's name, if it is a savepoint that the cluster still knows
 * @param cause why it has failed. While it is pending, this is the last setback, if any
 * @param reason the cause in words
 */
public record OperationInfo(
    long id,
    String kind,
    String status,
    String who,
    long begunAt,
    @JsonInclude(NON_DEFAULT) long endedAt,
    @JsonInclude(NON_DEFAULT) long jobId,
    @JsonInclude(NON_EMPTY) String job,
    @JsonInclude(NON_EMPTY) String agent,
    @JsonInclude(NON_DEFAULT) long checkpointId,
    @JsonInclude(NON_EMPTY) String savepoint,
    @JsonInclude(NON_NULL) @Nullable CauseInfo cause,
    String reason) {

  /** Returns whether the outcome is still open. */
  public boolean pending() {
    return status.equals("PENDING");
  }

  /** Returns whether the command has had its effect. */
  public boolean succeeded() {
    return status.equals("SUCCEEDED");
  }
}

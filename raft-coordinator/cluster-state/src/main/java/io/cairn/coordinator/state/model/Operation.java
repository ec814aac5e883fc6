package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A user's command that takes time, and its outcome.
 *
 * @param id the number of the request that began it
 * @param job the job that carries it out, which a restart or a rollback may have created; 0 for a
 *     drain
 * @param agent the agent that is drained, or an empty string
 * @param checkpoint the checkpoint or savepoint that it takes, or 0 if there is none so far
 * @param upgrade the upgrade that carries it out, or 0
 * @param attempt the job's newest attempt when it began
 * @param parallelism what a rescale asks for, for each operator in graph order
 * @param cause why it has failed. While it is pending, this is the last setback, if any
 * @param reason the cause in words; it may have the marks of private text
 */
@Editable
public record Operation(
    @Field(1) long id,
    @Field(2) String requestId,
    @Field(3) Kind kind,
    @Field(4) Status status,
    @Field(5) String who,
    @Field(6) long begunWallMillis,
    @Field(7) long endedWallMillis,
    @Field(8) long job,
    @Field(9) String agent,
    @Field(10) long checkpoint,
    @Field(11) long upgrade,
    @Field(12) long attempt,
    @Field(13) List<Integer> parallelism,
    @Field(14) @Nullable JobCause cause,
    @Field(15) String reason)
    implements OperationEdit.With {

  /** What was asked for. */
  public enum Kind implements Coded {
    CHECKPOINT,
    SAVEPOINT,
    STOP,
    CANCEL,
    START,
    RESTART,
    RESCALE,
    UPGRADE,
    ROLLBACK,
    MOVE,
    DRAIN
  }

  /** An operation begins as PENDING, and changes its status once. */
  public enum Status implements Coded {
    PENDING,
    SUCCEEDED,
    FAILED
  }

  /** Bounds the text. */
  public Operation {
    parallelism = List.copyOf(parallelism);
    reason = Text.reason(reason);
  }

  /** Returns an operation that has just begun, and that concerns nothing yet. */
  public static Operation begun(long id, String requestId, Kind kind, String who, long wallMillis) {
    return new Operation(
        id,
        requestId,
        kind,
        Status.PENDING,
        who,
        wallMillis,
        0,
        0,
        "",
        0,
        0,
        0,
        List.of(),
        null,
        "");
  }

  public boolean isPending() {
    return status == Status.PENDING;
  }

  public Operation succeeded() {
    return with().status(Status.SUCCEEDED).cause(null).reason("").done();
  }

  public Operation failed(JobCause why, String text) {
    return with().status(Status.FAILED).cause(why).reason(text).done();
  }
}

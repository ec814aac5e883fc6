package io.cairn.flink.adapter.control;

import io.cairn.api.bare.BarrierKind;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.checkpoint.CheckpointOptions;
import org.apache.flink.runtime.checkpoint.SavepointType;
import org.apache.flink.runtime.state.CheckpointStorageLocationReference;

/**
 * What the control task tells each subtask about a checkpoint, before it sends the barrier.
 *
 * @param flinkId the id under which Flink's operators know the checkpoint
 * @param timestampMillis the checkpoint's timestamp, which is the same in all subtasks
 * @param savepoint whether a user has asked for it as a savepoint
 * @param holdsState whether the operators take their snapshots
 * @param kind what follows the checkpoint's barrier
 */
public record Announcement(
    long flinkId, long timestampMillis, boolean savepoint, boolean holdsState, BarrierKind kind) {
  /** The kinds in the order of their numbers in a message. */
  private static final List<BarrierKind> KINDS =
      List.of(BarrierKind.CONTINUE, BarrierKind.SUSPEND, BarrierKind.END_OF_INPUT);

  /** Returns whether the job is upgraded, rescaled or moved at this checkpoint. */
  public boolean cut() {
    return kind == BarrierKind.SUSPEND && !savepoint;
  }

  /** Returns what Flink's operators are told about the checkpoint when they take a snapshot. */
  public CheckpointOptions options() {
    if (!savepoint) {
      return CheckpointOptions.forCheckpointWithDefaultLocation();
    }
    // For the canonical format, Flink would copy the keyed state, which Cairn's task stores itself.
    SavepointFormatType format = SavepointFormatType.NATIVE;
    SavepointType type =
        switch (kind) {
          case CONTINUE -> SavepointType.savepoint(format);
          case SUSPEND -> SavepointType.suspend(format);
          case END_OF_INPUT -> SavepointType.terminate(format);
        };
    return CheckpointOptions.alignedNoTimeout(
        type, CheckpointStorageLocationReference.getDefault());
  }

  byte[] encode() {
    return ByteBuffer.allocate(2 * Long.BYTES + 3)
        .putLong(flinkId)
        .putLong(timestampMillis)
        .put((byte) (savepoint ? 1 : 0))
        .put((byte) (holdsState ? 1 : 0))
        .put((byte) KINDS.indexOf(kind))
        .array();
  }

  static Announcement decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return new Announcement(
        in.getLong(), in.getLong(), in.get() != 0, in.get() != 0, KINDS.get(in.get()));
  }
}

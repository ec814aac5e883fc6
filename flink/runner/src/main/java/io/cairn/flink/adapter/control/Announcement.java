package io.cairn.flink.adapter.control;

import java.nio.ByteBuffer;

/**
 * What the control task tells each subtask about a checkpoint, before it sends the barrier.
 *
 * @param flinkId the id under which Flink's operators know the checkpoint
 * @param timestampMillis the checkpoint's timestamp, which is the same in all subtasks
 * @param savepoint whether a user has asked for it as a savepoint
 * @param holdsState whether the operators take their snapshots
 * @param cut whether the job is upgraded, rescaled or moved at this checkpoint
 */
public record Announcement(
    long flinkId, long timestampMillis, boolean savepoint, boolean holdsState, boolean cut) {
  byte[] encode() {
    return ByteBuffer.allocate(2 * Long.BYTES + 3)
        .putLong(flinkId)
        .putLong(timestampMillis)
        .put((byte) (savepoint ? 1 : 0))
        .put((byte) (holdsState ? 1 : 0))
        .put((byte) (cut ? 1 : 0))
        .array();
  }

  static Announcement decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return new Announcement(
        in.getLong(), in.getLong(), in.get() != 0, in.get() != 0, in.get() != 0);
  }
}

package io.cairn.flink.adapter.control;

import java.nio.ByteBuffer;

/**
 * What the control task tells each subtask about a checkpoint, before it sends the barrier.
 *
 * @param flinkId the id under which Flink's operators know the checkpoint
 * @param timestampMillis the checkpoint's timestamp, which is the same in all subtasks
 * @param savepoint whether a user has asked for it as a savepoint
 */
public record Announcement(long flinkId, long timestampMillis, boolean savepoint) {
  byte[] encode() {
    return ByteBuffer.allocate(2 * Long.BYTES + 1)
        .putLong(flinkId)
        .putLong(timestampMillis)
        .put((byte) (savepoint ? 1 : 0))
        .array();
  }

  static Announcement decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return new Announcement(in.getLong(), in.getLong(), in.get() != 0);
  }
}

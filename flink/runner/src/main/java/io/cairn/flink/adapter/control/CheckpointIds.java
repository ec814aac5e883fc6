package io.cairn.flink.adapter.control;

/**
 * Numbers the checkpoints for Flink's operators. Committers compare these ids with those in their
 * state, so the ids must keep growing after any savepoint. Cairn's ids begin at 1 when a job starts
 * from a savepoint of Flink, so an offset is added to them.
 */
final class CheckpointIds {
  private final long restoredId;
  private long offset;

  /** Cairn's id of the first checkpoint that this attempt has begun. */
  private long first = Long.MAX_VALUE;

  CheckpointIds(long restoredId, long offset) {
    this.restoredId = restoredId;
    this.offset = offset;
  }

  /** Notes that a checkpoint begins. */
  void begin(long cairnId) {
    if (first == Long.MAX_VALUE) {
      first = cairnId;
      offset = Math.max(offset, restoredId + 1 - cairnId);
    }
  }

  long flinkId(long cairnId) {
    return cairnId + offset;
  }

  boolean isOwn(long cairnId) {
    return cairnId >= first;
  }

  long offset() {
    return offset;
  }
}

package io.cairn.connect;

import java.util.Collection;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/**
 * What a connector's task is told of its offsets: those of the newest checkpoint that is complete.
 * It may act on them outside. Debezium lets the database forget its log up to there, so an offset
 * that a failure can still take back would lose records.
 *
 * <p>A task that has failed for a moment may also begin again from them. Then they must hold all
 * that it has given, or that would come twice: the answer waits for the next checkpoint. Any
 * thread.
 */
final class SafeOffsets implements OffsetStorageReader {
  private Offsets safe;

  /** Records that the task has given, and how many of them are in a complete checkpoint. */
  private long given;

  private long confirmed;
  private boolean mayBeginAgain;
  private boolean closed;

  /** For a task that begins at these offsets. */
  SafeOffsets(Offsets begin) {
    this.safe = begin;
  }

  synchronized void gave(int records) {
    given += records;
    mayBeginAgain = false;
    notifyAll();
  }

  synchronized void failedForAMoment() {
    mayBeginAgain = true;
  }

  /** A checkpoint with so many of the task's records, and these offsets, is complete. */
  synchronized void confirm(long records, Offsets offsets) {
    confirmed = records;
    safe = offsets;
    notifyAll();
  }

  /** Nothing is taken from the task any more, so it need not wait. */
  synchronized void close() {
    closed = true;
    notifyAll();
  }

  private synchronized Offsets safe() {
    try {
      while (mayBeginAgain && confirmed < given && !closed) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ConnectException("interrupted while waiting for a checkpoint", e);
    }
    return safe;
  }

  @Override
  public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
    return safe().offset(partition);
  }

  @Override
  public <T> Map<Map<String, T>, Map<String, Object>> offsets(
      Collection<Map<String, T>> partitions) {
    return safe().offsets(partitions);
  }
}

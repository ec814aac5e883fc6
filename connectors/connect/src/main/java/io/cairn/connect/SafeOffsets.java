package io.cairn.connect;

import java.util.Collection;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that a source connector's task is allowed to see. These are the offsets in the latest
 * completed checkpoint. Newer offsets must stay hidden, because a task may act on its offsets in
 * the external system. For example, Debezium lets the database discard the log up to those offsets.
 * If a failure then rolled the job back to an earlier offset, records would be lost.
 *
 * <p>After a transient failure, a task may also restart from these offsets. The offsets must then
 * cover every record that the task has returned, or those records would be read twice. So after
 * such a failure, a request for the offsets blocks until all returned records are in a completed
 * checkpoint. This class is thread-safe.
 */
final class SafeOffsets implements OffsetStorageReader {
  private Offsets safe;

  /**
   * The number of records that the task has returned. {@code confirmed} counts those in a completed
   * checkpoint.
   */
  private long given;

  private long confirmed;
  private boolean mayRestart;
  private boolean closed;

  /** Creates an instance for a task that starts at these offsets. */
  SafeOffsets(Offsets begin) {
    this.safe = begin;
  }

  synchronized void gave(int records) {
    given += records;
    mayRestart = false;
    notifyAll();
  }

  synchronized void failedTransiently() {
    mayRestart = true;
  }

  /**
   * Notes that a checkpoint has completed. The arguments are the number of the task's records that
   * the checkpoint covers, and the offsets that it contains.
   */
  synchronized void confirm(long records, Offsets offsets) {
    confirmed = records;
    safe = offsets;
    notifyAll();
  }

  /** Unblocks all requests for offsets, because no more records will be taken from the task. */
  synchronized void close() {
    closed = true;
    notifyAll();
  }

  private synchronized Offsets safe() {
    try {
      while (mayRestart && confirmed < given && !closed) {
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

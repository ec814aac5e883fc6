package io.cairn.api.outbox;

import io.cairn.api.Internal;
import io.cairn.api.TaskContext;
import java.io.Closeable;
import java.util.List;
import java.util.Optional;

/**
 * Writes numbered batches to a sink's destination immediately, without waiting for checkpoints.
 * Writing the same batch again has no effect, even from another process. {@link DeadLetterWriter}
 * uses this interface to write to the job's dead-letter sink from the task of another sink.
 *
 * <p>The rules for errors and threads are the same as for an {@link OutboxStore}.
 *
 * @param <T> the record type
 */
@Internal
public interface IdempotentWriter<T> extends Closeable {

  /**
   * A sink that can offer such a writer.
   *
   * @param <T> the record type
   */
  @Internal
  interface Provider<T> {
    /**
     * Opens a writer, or returns nothing if this sink's store cannot recognize a repeated batch. It
     * is called instead of {@code open}, and the sink is not used in any other way afterwards.
     */
    @Internal
    Optional<IdempotentWriter<T>> openIdempotentWriter(TaskContext context) throws Exception;
  }

  /** Makes sure that the destination can be reached for a series of batches. */
  void connect(String series) throws Exception;

  /**
   * Makes a batch durable and visible, unless that has happened before.
   *
   * @param series a name that is never used for other records
   * @param number the batch's number, which is positive and increases within the series
   * @throws RefusedRecordsException if the destination refuses a record because of its content
   */
  void writeOnce(String series, long number, List<? extends T> records) throws Exception;
}

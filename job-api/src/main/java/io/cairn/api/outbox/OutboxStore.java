package io.cairn.api.outbox;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Internal;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * An external store that accepts records in transactions. Implement this interface and wrap it in
 * an {@link Outbox} to get an exactly-once sink.
 *
 * <p>An <em>outbox</em> is the output of one run of a sink's task between two restarts. It has a
 * name that is never used again, and its records arrive in numbered <em>batches</em>. The batch
 * numbers increase, possibly by large steps, so store them in 64 bits. The store keeps a
 * <em>mark</em> for each outbox, which is the number of the newest batch that the store has. The
 * mark is written in the same transaction as the batch. So the sink can read the mark to find out
 * whether a transaction was committed.
 *
 * <p>An {@link IOException} means that the store is unavailable or busy. The sink then retries for
 * as long as it takes, each time beginning with {@link #takeOver}. Any other exception, except a
 * {@link RefusedRecordsException}, fails the task. Only one thread calls the store at a time.
 * However, {@link #close} may be called during another call, and may abort that call.
 *
 * @param <R> the type in which the sink keeps records until they are written
 */
public interface OutboxStore<R> {

  /**
   * Is called once, before all other methods, on the task's thread. Do not wait for the store here.
   */
  default void open(TaskContext context) throws Exception {}

  /**
   * Tells the store the name of the outbox that this task has just begun. Another task may still
   * take it over first, once a checkpoint holds its records. Is called once, after {@link #open}.
   */
  @Internal
  default void begun(String outbox) {}

  /**
   * Makes this instance the only writer of an outbox. Once this method returns, a transaction that
   * another writer has left open can no longer be committed.
   *
   * @return the outbox's mark, or nothing if it has none
   */
  OptionalLong takeOver(String outbox) throws Exception;

  /**
   * Writes a batch of records and the mark of their outbox in one transaction. The caller
   * guarantees that its last call of {@link #takeOver} was for this outbox.
   *
   * @param batch the batch's number, which becomes the new mark and is greater than the present
   *     one. If the outbox has no mark yet, the number is 0 and the batch has no records. Later
   *     batches may be empty too.
   * @throws RefusedRecordsException if the store refuses certain records and would accept the
   *     others
   */
  void write(String outbox, long batch, Iterable<R> records) throws Exception;

  /**
   * Writes a batch as {@link #write(String, long, Iterable)} does, and writes dead letters in the
   * same transaction. It is called only if {@link #takesDeadLetters} returns true. The store must
   * never refuse a dead letter because of its content.
   */
  default void write(
      String outbox, long batch, Iterable<R> records, List<RefusedRecord<R>> deadLetters)
      throws Exception {
    throw new UnsupportedOperationException("this store has no destination for dead letters");
  }

  /** Returns whether the store has its own destination for dead letters, such as a table. */
  default boolean takesDeadLetters() {
    return false;
  }

  /** Returns the policy that the job has chosen for records that the store refuses. */
  default BadRecordPolicy badRecordPolicy() {
    return BadRecordPolicy.fail();
  }

  /**
   * Returns whether {@link #badRecordPolicy} is the job's explicit choice, and not just a default.
   * Without an explicit choice, refused records go to the job's dead-letter sink, if there is one.
   * The default implementation assumes that {@link BadRecordPolicy#fail} is never an explicit
   * choice. Override this method if a job can choose that policy.
   */
  default boolean hasChosenPolicy() {
    return !badRecordPolicy().equals(BadRecordPolicy.fail());
  }

  /** Returns a refused record as text, for the job's dead-letter sink. */
  default String textOf(R record) {
    return String.valueOf(record);
  }

  /**
   * Returns the name of the server for alarms, such as {@code Kafka at broker1:9092}. It must not
   * contain a password. Any thread may call this method.
   */
  default String describe() {
    return "";
  }

  /**
   * Returns whether the marks of the given outboxes have reached the given numbers. Other tasks
   * deliver these outboxes, so the store only reads their marks and does not take them over.
   *
   * <p>The sink calls this method after a rescale, and only after {@link #takeOver}. It holds newer
   * records back until the answer is true. If a store does not implement this method, the records
   * of a key may arrive out of order after a rescale.
   *
   * @param batches the minimum mark for each outbox
   */
  default boolean has(Map<String, Long> batches) throws Exception {
    return true;
  }

  /**
   * Returns whether the store keeps marks. If it does not, delivery is at least once: after a
   * failure the store may receive the same records again, in the same order. The result of {@link
   * #takeOver} is then ignored, and {@link #write} is not called just to create a mark.
   */
  default boolean keepsMarks() {
    return true;
  }

  /**
   * Makes all records that have been written durable and visible. It is called only for a store
   * without marks, because other stores do this when they commit a transaction.
   */
  default void flush() throws Exception {}

  /** Releases all resources and rolls back what is not committed. */
  void close() throws IOException;
}

package io.cairn.api.outbox;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A store outside that takes records in transactions of its own: what an {@link Outbox} needs of
 * it, and all that there is to write for a new one.
 *
 * <p>Output comes in parts, whose numbers only grow, from outboxes, whose names are never used
 * again. The store keeps a <em>mark</em> for each outbox: the number of the newest part that it
 * has. A mark is written in the transaction of its part; so whoever does not know whether that came
 * to its end looks at the mark.
 *
 * <p>An {@link IOException} means that the store is away or busy: the call comes again, beginning
 * with {@link #takeOver}, for as long as it takes. Anything else ends the task. One thread calls at
 * a time; {@link #close} may come while another call is under way, which it may break off.
 *
 * @param <R> what is staged and written
 */
public interface OutboxStore<R> {

  /** Called once, before all else, on the task's thread: do not wait for the store here. */
  default void open(TaskContext context) throws Exception {}

  /**
   * Makes this the only writer of an outbox: a transaction that another one has left open can't be
   * committed any more once this returns.
   *
   * @return the outbox's mark; empty if it has none
   */
  OptionalLong takeOver(String outbox) throws Exception;

  /**
   * Writes some records, and the mark of their outbox, in one transaction. {@link #takeOver} was
   * called for it, and for no other since.
   *
   * @param part greater than the mark, but for the first time, when the mark is made: then it is 0,
   *     and there are no records. Any other transaction may be without records too.
   * @throws RefusedRecordsException if the store would take all but certain records
   */
  void write(String outbox, long part, Iterable<R> records) throws Exception;

  /**
   * Like {@link #write(String, long, Iterable)}, and writes dead letters in the same transaction.
   * Called only if the store {@link #takesDeadLetters}. A dead letter must never be refused for
   * what is in it.
   */
  default void write(
      String outbox, long part, Iterable<R> records, List<RefusedRecord<R>> deadLetters)
      throws Exception {
    throw new UnsupportedOperationException("this store has no place for dead letters");
  }

  /** Whether the store has a place for dead letters. */
  default boolean takesDeadLetters() {
    return false;
  }

  /** What the job has chosen to do with records that the store refuses. */
  default BadRecordPolicy badRecordPolicy() {
    return BadRecordPolicy.fail();
  }

  /**
   * Names the server in alarms, such as {@code Kafka at broker1:9092}, without any password. Any
   * thread may ask.
   */
  default String describe() {
    return "";
  }

  /**
   * Whether the marks of outboxes that other instances deliver have come so far. They are only
   * looked at, not taken over. Asked after a change of the parallelism, and after {@link
   * #takeOver}: newer records wait until the answer is yes. A store that leaves this out may get
   * newer records of a key before older ones at such a time.
   *
   * @param parts by outbox, the least that its mark is to be
   */
  default boolean has(Map<String, Long> parts) throws Exception {
    return true;
  }

  /**
   * Whether the store keeps marks. One that cannot is given parts again that it may have, after a
   * failure: the same records in the same order. What {@link #takeOver} returns does not matter
   * then, and {@link #write} is not called to make a mark.
   */
  default boolean keepsMarks() {
    return true;
  }

  /**
   * For a store without marks: what was written before is where others see it, and stays there. Not
   * called for others, whose transactions say so.
   */
  default void flush() throws Exception {}

  /** Releases what is open; what is not committed is undone. */
  void close() throws IOException;
}

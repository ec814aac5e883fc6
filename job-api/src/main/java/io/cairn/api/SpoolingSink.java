package io.cairn.api;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link Sink} whose task goes on while the place it writes to is slow or away: it writes to the
 * agent's disk, and a thread beside the task's brings that to its place.
 *
 * <p>An agent calls {@link #spoolTo} before {@code open}. From then on that thread makes the calls
 * of {@code restore}, {@link #persist} and {@code commit}, in the order in which they fell due, and
 * a checkpoint is complete only when all before it have returned. An {@link java.io.IOException}
 * counts as an outage: the same call comes again, until it succeeds; it may have been done in part,
 * or wholly. Anything else that is thrown ends the task, and so do a {@link
 * java.nio.file.NoSuchFileException} and a place that goes on refusing.
 *
 * <p>Without {@code spoolTo}, as within a sink that wraps this one, {@code prepare} makes durable
 * what it describes.
 *
 * @param <T> the record type
 */
public interface SpoolingSink<T> extends Sink<T> {

  /**
   * Says where to write until {@link #persist}.
   *
   * @param directory of this instance alone; what is left there is deleted when the task ends
   * @param whole takes what {@code persist} can bring to its place before the transaction ends,
   *     described as by {@code prepare}; called by the task's thread
   */
  void spoolTo(Path directory, Consumer<byte[]> whole);

  /**
   * Makes a prepared transaction durable in its place, where nobody may see it yet.
   *
   * @param transaction as {@code prepare} described it
   */
  void persist(byte[] transaction) throws Exception;

  /**
   * The checkpoint of a transaction is complete, and {@code commit} will be called in its turn. Is
   * told at once, by the task's thread, and must not wait: so a sink that has fallen behind knows
   * by how much, and can commit several transactions as one.
   *
   * @param transaction as {@code prepare} described it
   */
  default void willCommit(byte[] transaction) {}

  /**
   * Whether a checkpoint waits until the calls before it have returned. Not so for a sink that
   * keeps all that they need in the checkpoint itself: then its place may be away for as long as it
   * likes.
   */
  default boolean delaysCheckpoints() {
    return true;
  }

  /**
   * What waits for the store and what has arrived there, for the people who watch the job. Any
   * thread may ask, at any time after the sink was made, so this must not wait.
   *
   * @return empty if the sink does not know; the agent then judges by how long its calls take
   */
  default Optional<DeliveryProgress> deliveryProgress() {
    return Optional.empty();
  }
}

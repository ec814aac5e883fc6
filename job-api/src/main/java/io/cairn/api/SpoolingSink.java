package io.cairn.api;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link Sink} whose task keeps running while the destination is slow or unavailable. The sink
 * writes to the local disk, and a background thread delivers the data to the destination.
 *
 * <p>The agent, which is the process that runs the task, calls {@link #spoolTo} before {@code
 * open}. From then on, the calls to {@code restore}, {@link #persist} and {@code commit} are
 * queued, and the background thread makes them in order. A checkpoint completes only when all calls
 * that were queued before it have returned.
 *
 * <p>An {@link java.io.IOException} from one of those calls counts as an outage. The call is then
 * retried until it succeeds, even though it may already have taken effect partly or completely. Any
 * other exception fails the task. The task also fails on a {@link
 * java.nio.file.NoSuchFileException}, or if the destination keeps refusing the call.
 *
 * <p>If {@code spoolTo} is not called, for example because another sink wraps this one, {@code
 * prepare} itself must make the transaction durable.
 *
 * @param <T> the record type
 */
public interface SpoolingSink<T> extends Sink<T> {

  /**
   * Sets the local directory in which the sink keeps data until {@link #persist} is called.
   *
   * @param directory a directory that only this task uses; it is deleted when the task ends
   * @param whole a callback that the sink calls when a part of the current transaction, such as a
   *     file, is complete. That part can then be passed to {@code persist} before the transaction
   *     ends. The sink calls the callback on the task's thread, and describes the part in the same
   *     format as {@code prepare} describes a transaction.
   */
  void spoolTo(Path directory, Consumer<byte[]> whole);

  /**
   * Makes a prepared transaction durable at the destination, where it must not be visible yet.
   *
   * @param transaction the description that {@code prepare} returned
   */
  void persist(byte[] transaction) throws Exception;

  /**
   * Announces that the checkpoint of a transaction is complete, and that {@code commit} will be
   * called for it. The task's thread calls this method at once, and it must not block. A sink that
   * has fallen behind thus knows its backlog, and can commit several transactions together.
   *
   * @param transaction the description that {@code prepare} returned
   */
  default void willCommit(byte[] transaction) {}

  /**
   * Returns whether a checkpoint must wait for the background calls that were queued before it. A
   * sink returns false if the checkpoint itself holds all data that those calls need. The
   * destination may then be unavailable for any length of time.
   */
  default boolean delaysCheckpoints() {
    return true;
  }

  /**
   * Returns how much output is waiting and how much has been delivered, for monitoring. Any thread
   * may call this method at any time after the sink was created, so it must not block.
   *
   * @return the progress, or nothing if the sink does not know it. The agent then estimates the
   *     delay from how long its calls to the sink take.
   */
  default Optional<DeliveryProgress> deliveryProgress() {
    return Optional.empty();
  }
}

package io.cairn.agent.task;

import io.cairn.agent.task.exchange.Immutability;
import io.cairn.api.Serializer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A place in a task at which a tap can watch records pass: an output of an operator, or the input
 * of a sink. Any thread may use this record.
 *
 * @param sideOutput the id of the side output, or empty for the main output and for a sink's input
 * @param serializer the serializer of the records, or empty if nothing reads them
 * @param timestamp returns the event time of the record that is passing, or {@link Long#MIN_VALUE}
 *     if it is unknown; only the watcher may call it
 */
public record TapPoint<T>(
    TaskIdentity task,
    String sideOutput,
    Optional<Serializer<T>> serializer,
    LongSupplier timestamp,
    Watched<T> place) {

  private static final Watched<Object> NOWHERE = watcher -> {};

  /**
   * Shows its records to a watcher.
   *
   * <p>An implementation keeps the watcher in a plain field, so that an unwatched record costs one
   * ordinary read. The task's thread therefore notices a change only at its next synchronization,
   * which happens whenever it looks into its inbox. The watcher must be safe to publish without a
   * lock, and must tolerate calls after it has been removed.
   */
  @FunctionalInterface
  public interface Watched<T> {
    /**
     * Sets the watcher, or removes it if the argument is null. The watcher is called on the thread
     * that emits, before any consumer has the record. It must not throw.
     */
    void watch(@Nullable Consumer<T> watcher);
  }

  /** Returns the point that stands for a task which has no records to show. */
  public static TapPoint<Object> unavailable(TaskIdentity task) {
    return new TapPoint<>(task, "", Optional.empty(), () -> Long.MIN_VALUE, NOWHERE);
  }

  /** Returns whether records may pass this point. */
  public boolean isAvailable() {
    return !place.equals(NOWHERE);
  }

  /**
   * Returns whether a record is known to be immutable, so that another thread may read it later.
   */
  public static boolean isImmutable(@Nullable Object record) {
    return record == null || Immutability.of(record.getClass());
  }
}

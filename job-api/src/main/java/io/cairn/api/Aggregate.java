package io.cairn.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes one value from the records of a window, one record at a time. Only an accumulator is
 * kept in the keyed state, and not the records. {@link Aggregates} has the common aggregates.
 *
 * <pre>{@code
 * class Visitors implements Aggregate<Click, List<String>, Integer> {
 *   public List<String> begin() { return List.of(); }
 *   public List<String> add(List<String> users, Click click) {
 *     return merge(users, List.of(click.user()));
 *   }
 *   public List<String> merge(List<String> one, List<String> other) {
 *     return Stream.concat(one.stream(), other.stream()).distinct().toList();
 *   }
 *   public Integer result(List<String> users) { return users.size(); }
 *   public Serializer<List<String>> serializer() { return listOf(string()); }
 * }
 * }</pre>
 *
 * <p>Many threads use one instance, so it must have no mutable state of its own. An accumulator may
 * be mutable, and is never null.
 *
 * @param <T> the record type
 * @param <A> the accumulator type
 * @param <V> the result type
 */
public interface Aggregate<T, A, V extends @Nullable Object> {

  /**
   * Returns an empty accumulator. Merging it with another accumulator must give that other
   * accumulator's value.
   */
  A begin();

  /** Adds a record to an accumulator. The method may change the accumulator and return it. */
  A add(A accumulator, T record);

  /**
   * Merges two accumulators. The method must be associative. It may change the first accumulator
   * and return it, but it must not change the second one.
   *
   * @param one the accumulator of the earlier span of time
   * @param other the accumulator of the later span of time
   */
  A merge(A one, A other);

  /** Returns the result. The method must not change the accumulator, as more records may come. */
  V result(A accumulator);

  /** Returns the serializer of the accumulator. */
  Serializer<A> serializer();

  /**
   * Returns the name of each value that the accumulator holds, such as {@code count}. Checkpoints
   * keep the names, so that a new version of a job cannot take a minimum for a maximum.
   */
  @Internal
  default List<String> storedNames() {
    return List.of((AggregateNames.CUSTOM + " " + getClass().getSimpleName()).strip());
  }
}

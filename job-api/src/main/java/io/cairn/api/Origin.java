package io.cairn.api;

import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Describes where records of a {@link Stream} come from. An origin is an output of an operator,
 * followed by any number of stateless <em>steps</em>, such as {@code map} and {@code filter}. A
 * stream has one origin, unless it is a union.
 *
 * @param side the id of the side output, or empty for the operator's main output
 * @param step the last step, if there is one
 * @param serializer the serializer of the records that come out of the last step
 * @param at gets the timestamp from a record, if the job has given such a function
 * @param inheritsTimestamps whether each record has the timestamp of the input record from which it
 *     was made
 */
record Origin<T>(
    String operator,
    String side,
    Optional<Step<?, T>> step,
    Serializer<T> serializer,
    Optional<ToLongFunction<? super T>> at,
    boolean inheritsTimestamps) {

  static <T> Origin<T> of(
      String operator, String side, Serializer<T> serializer, boolean inheritsTimestamps) {
    return new Origin<>(
        operator, side, Optional.empty(), serializer, Optional.empty(), inheritsTimestamps);
  }

  boolean hasTimestamps() {
    return at.isPresent() || inheritsTimestamps;
  }

  boolean hasSameRecordsAs(Origin<T> other) {
    return operator.equals(other.operator) && side.equals(other.side) && step.equals(other.step);
  }

  Origin<T> withTimestamps(ToLongFunction<? super T> function) {
    return new Origin<>(operator, side, step, serializer, Optional.of(function), false);
  }

  /** Appends a step that passes on some of the records unchanged. */
  Origin<T> then(Step.Kind kind, Step.Code<T, T> code) {
    Step<T, T> next = new Step<>(this, kind, code);
    return new Origin<>(operator, side, Optional.of(next), serializer, at, inheritsTimestamps);
  }

  /**
   * Appends a step that turns each record into new records. The new records inherit its timestamp.
   */
  <R> Origin<R> then(Step.Kind kind, Step.Code<T, R> code, Serializer<R> results) {
    Step<T, R> next = new Step<>(this, kind, code);
    return new Origin<>(
        operator, side, Optional.of(next), results, Optional.empty(), hasTimestamps());
  }

  /**
   * Returns whether the records take their timestamps from the operator, because none of the steps
   * after it has a timestamp function.
   */
  boolean needsOperatorsTimestamp() {
    if (at.isPresent()) {
      return false;
    }
    Optional<? extends Step<?, ?>> each = step;
    while (each.isPresent() && each.get().inputTimestamp().isEmpty()) {
      each = each.get().previous();
    }
    return each.isEmpty();
  }
}

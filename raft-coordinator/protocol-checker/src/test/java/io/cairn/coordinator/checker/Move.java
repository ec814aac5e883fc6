package io.cairn.coordinator.checker;

import java.util.List;
import java.util.function.Supplier;

/**
 * Something that can happen next.
 *
 * @param pattern the line for a trace, with a {@code %s} for each of the values
 * @param next computes the world afterwards, and throws a {@link
 *     io.cairn.coordinator.invariants.Violation} if that breaks a check
 */
record Move(Kind kind, String pattern, List<Object> values, Supplier<World> next) {
  /** What a move means for the question whether a checkpoint can still complete. */
  enum Kind {
    /** A leader reports that a checkpoint's metadata is stored. */
    COMPLETION,
    /** Any other step of a checkpoint that is under way. */
    PROGRESS,
    /** A checkpoint is requested or given up. */
    RETRY,
    /** The job restarts, or something else happens on which progress must not depend. */
    FAULT
  }

  static Move of(Kind kind, Supplier<World> next, String pattern, Object... values) {
    return new Move(kind, pattern, List.of(values), next);
  }

  String line() {
    return pattern.formatted(values.toArray());
  }
}

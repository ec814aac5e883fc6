package io.cairn.api;

import org.jspecify.annotations.Nullable;

/**
 * Wraps a record for an operator that reads two streams. The component for the record's stream
 * holds the record, and the other component is null.
 */
record Sided<L, R>(@Nullable L first, @Nullable R second) {
  /** Returns the text of the record itself, for dead letters. */
  @Override
  public String toString() {
    return String.valueOf(first != null ? first : second);
  }
}

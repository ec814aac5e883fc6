package io.cairn.api;

import org.jspecify.annotations.Nullable;

/**
 * Wraps a stream record for an operator that reads two streams. A record of the first stream is in
 * {@code first}, and a record of the second stream is in {@code second}. The other field is null.
 */
record Sided<L, R>(@Nullable L first, @Nullable R second) {
  /** Returns the text of the record itself, for dead letters. */
  @Override
  public String toString() {
    return String.valueOf(first != null ? first : second);
  }
}

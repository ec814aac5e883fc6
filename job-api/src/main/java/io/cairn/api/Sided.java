package io.cairn.api;

import org.jspecify.annotations.Nullable;

/** A record of one of the two streams that an operator reads; the other one is null. */
record Sided<L, R>(@Nullable L first, @Nullable R second) {
  /** Returns the text of the record itself, for dead letters. */
  @Override
  public String toString() {
    return String.valueOf(first != null ? first : second);
  }
}

package io.cairn.coordinator.replication;

/** A Raft term. Each term has at most one leader. */
public record Term(long value) implements Comparable<Term> {
  /** Checks that the value is at least 1. */
  public Term {
    if (value < 1) {
      throw new IllegalArgumentException("term must be at least 1, is " + value);
    }
  }

  /** Returns the following term. */
  public Term next() {
    return new Term(value + 1);
  }

  @Override
  public int compareTo(Term other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}

package io.cairn.coordinator.checkpoint.value;

/**
 * The number of one run of an agent's process. It is granted at registration, and increases across
 * the cluster.
 */
public record Incarnation(long value) implements Comparable<Incarnation> {
  /** Checks that the number is at least 1. */
  public Incarnation {
    if (value < 1) {
      throw new IllegalArgumentException("incarnation must be at least 1, is " + value);
    }
  }

  @Override
  public int compareTo(Incarnation other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}

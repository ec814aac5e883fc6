package io.cairn.coordinator.state.value;

/**
 * Identifies one run of an agent's process. An agent gets a new incarnation number when a new
 * process registers. The numbers come from one counter for the whole cluster, so a later process
 * always has a higher number.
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

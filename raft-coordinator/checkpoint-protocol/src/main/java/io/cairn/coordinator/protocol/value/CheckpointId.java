package io.cairn.coordinator.protocol.value;

/**
 * The id of a checkpoint within its job. Ids increase across Raft terms and restarts of the job,
 * and are never reused.
 */
public record CheckpointId(long value) implements Comparable<CheckpointId> {
  /** Stands for no checkpoint. It is stored as 0, and is smaller than every real id. */
  public static final CheckpointId NONE = new CheckpointId(0);

  /** Checks that the id is not negative. */
  public CheckpointId {
    if (value < 0) {
      throw new IllegalArgumentException("checkpoint id must be at least 0, is " + value);
    }
  }

  /** Returns whether this is {@link #NONE}. */
  public boolean isNone() {
    return value == 0;
  }

  /** Returns the id that is allocated after this one. */
  public CheckpointId next() {
    return new CheckpointId(value + 1);
  }

  @Override
  public int compareTo(CheckpointId other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}

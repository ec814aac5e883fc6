package io.cairn.coordinator.state.value;

/**
 * The id of a job, which is shown as {@code job-7}. Ids increase across the cluster, and are never
 * reused.
 */
public record JobId(long value) implements Comparable<JobId> {
  /** Checks that the id is at least 1. */
  public JobId {
    if (value < 1) {
      throw new IllegalArgumentException("job id must be at least 1, is " + value);
    }
  }

  @Override
  public int compareTo(JobId other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return "job-" + value;
  }
}

package io.cairn.admin.answer;

import java.util.List;

/**
 * One event of {@code GET /events}, with the current values of whatever has changed.
 *
 * @param index the log index
 * @param cluster whether the agents or the leader have changed
 * @param jobs the jobs that have changed
 */
public record ClusterEvent(
    long index, long term, String leader, boolean cluster, List<JobChange> jobs) {
  /** A job and its checkpoints in progress, oldest first. */
  public record JobChange(
      long id,
      String name,
      String state,
      long attempt,
      long lastCompleted,
      List<Progress> running) {}

  /** The progress of a checkpoint. */
  public record Progress(long id, String state, int acks, int local, int taskCount) {}
}

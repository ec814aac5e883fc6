package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;

/**
 * How much the replicated state holds. Every cluster has the {@link #USUAL} limits. The simulator
 * lowers them through the log, so that its short runs reach what a real cluster reaches in years.
 *
 * @param jobs the most jobs, including those that have ended
 * @param names the most names that are remembered after their last job has been forgotten
 * @param savepoints the most savepoints of one job that still have files
 * @param requests how many requests of users are remembered with their outcomes
 */
@Field(value = 32, level = RuleLevel.LIMITS)
public record ClusterLimits(
    @Field(1) int jobs, @Field(2) int names, @Field(3) int savepoints, @Field(4) int requests) {
  /**
   * The limits of a new cluster. A remembered name takes about 100 bytes of a Raft snapshot, so all
   * names take 1 MB. Even if a script sends many requests, a retry is recognised for minutes.
   */
  public static final ClusterLimits USUAL = new ClusterLimits(1_000, 10_000, 50, 1_000);

  /** Checks that each limit leaves room for something. */
  public ClusterLimits {
    if (jobs < 1 || names < 1 || savepoints < 1 || requests < 1) {
      throw new IllegalArgumentException("each limit must be at least 1");
    }
  }

  void addTo(Hash64 hash) {
    if (!this.equals(USUAL)) {
      hash.add("limits").add(jobs).add(names).add(savepoints).add(requests);
    }
  }
}

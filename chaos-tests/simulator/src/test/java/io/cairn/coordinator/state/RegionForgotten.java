package io.cairn.coordinator.state;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import java.util.function.IntPredicate;

/** A bug to plant: while one part of a job is down, nobody notes that another one fails. */
public final class RegionForgotten {
  private RegionForgotten() {}

  /** Instead of {@code RegionRules.failMore}. */
  public static ClusterState failMore(ClusterState state, JobState job, IntPredicate failed) {
    return state;
  }
}

package io.cairn.simulation;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.JobId;

/** A planted bug: a job never ceases to wait for what it salvages. */
public final class SalvageForEver {
  private SalvageForEver() {}

  /** In place of ChangeRules.settleSalvage. */
  public static ClusterState settle(ClusterState state, JobId id) {
    return state;
  }
}

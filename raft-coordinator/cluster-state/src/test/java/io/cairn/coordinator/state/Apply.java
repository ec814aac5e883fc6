package io.cairn.coordinator.state;

import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.model.ClusterState;

/** The state machine or a planted variant of it. */
@FunctionalInterface
interface Apply {
  /** Applies a batch. */
  Step apply(ClusterState state, Batch batch);
}

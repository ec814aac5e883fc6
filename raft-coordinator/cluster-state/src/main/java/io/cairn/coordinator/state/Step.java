package io.cairn.coordinator.state;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.rules.Change;
import java.util.List;

/**
 * The result of applying a batch, which is the list of events in one Raft log entry.
 *
 * @param next the state after the batch
 * @param outcomes the outcome of each event, in order
 * @param changes one element for each event, in order, even if the event changed nothing
 */
public record Step(ClusterState next, List<Outcome> outcomes, List<Change> changes) {
  /** Copies the lists. */
  public Step {
    outcomes = List.copyOf(outcomes);
    changes = List.copyOf(changes);
  }

  /**
   * Returns whether the batch has events, and all of them only report {@linkplain Change#isProgress
   * the progress of tasks}.
   */
  public boolean isProgress() {
    return !changes.isEmpty() && changes.stream().allMatch(Change::isProgress);
  }
}

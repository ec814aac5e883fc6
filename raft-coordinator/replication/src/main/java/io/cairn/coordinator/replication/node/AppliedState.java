package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Holds the latest cluster state that this replica has applied, and notifies the {@link
 * AppliedListener}s. Only the apply thread changes the state, and any thread may read it.
 */
final class AppliedState {
  private final List<AppliedListener> listeners = new CopyOnWriteArrayList<>();
  private final Rules rules;
  private volatile At current = new At(0, ClusterState.empty());

  /**
   * A state and its position in the log.
   *
   * @param index the log index of the last batch that the state includes
   */
  record At(long index, ClusterState state) {}

  AppliedState() {
    this(StateMachine::apply);
  }

  AppliedState(Rules rules) {
    this.rules = rules;
  }

  Rules rules() {
    return rules;
  }

  At current() {
    return current;
  }

  void subscribe(AppliedListener listener) {
    listeners.add(listener);
  }

  /** Applies a batch and notifies the listeners. */
  List<Outcome> apply(long index, Term term, Batch batch) {
    ClusterState before = current.state();
    Step step = rules.apply(before, batch);
    current = new At(index, step.next());
    AppliedListener.Applied applied = new AppliedListener.Applied(index, term, before, batch, step);
    for (AppliedListener listener : listeners) {
      listener.onApplied(applied);
    }
    return step.outcomes();
  }

  /** Replaces the current state with that of a snapshot. */
  void replace(long index, ClusterState state) {
    current = new At(index, state);
    for (AppliedListener listener : listeners) {
      listener.onReplaced(index, state);
    }
  }
}

package io.cairn.coordinator.state;

import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.rules.Change;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.timeline.CauseRules;
import io.cairn.coordinator.state.timeline.OperationRules;
import io.cairn.coordinator.state.timeline.TimelineRules;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicated state machine: {@code state(t+1) = f(state(t), event(t))}. The function has no
 * side effects, is deterministic, and is defined for every input. A late, duplicate or unknown
 * event leaves the state unchanged and returns a reason. Any thread may call it.
 */
public final class StateMachine {
  private StateMachine() {}

  /**
   * Applies a batch, which is the content of one log entry. It first advances the state's clock by
   * the time that has elapsed since the previous batch, and then applies the batch's events in
   * order. It never throws.
   */
  public static Step apply(ClusterState state, Batch batch) {
    ClusterState current = Clocks.advance(state, batch.elapsedMillis(), batch.wallMillis());
    List<Change> changes = new ArrayList<>(batch.events().size());
    for (Event event : batch.events()) {
      Verdict verdict = apply(current, event);
      Change ruled =
          CauseRules.record(new Change(event, verdict.outcome(), current, verdict.next()));
      Change change =
          TimelineRules.record(
              OperationRules.record(ruled, batch.requester(changes.size())), batch, changes.size());
      changes.add(change);
      current = change.after();
    }
    return new Step(current, changes.stream().map(Change::outcome).toList(), changes);
  }

  /** Applies one event. It never throws. */
  static Verdict apply(ClusterState state, Event event) {
    return Dispatch.apply(state, event);
  }
}

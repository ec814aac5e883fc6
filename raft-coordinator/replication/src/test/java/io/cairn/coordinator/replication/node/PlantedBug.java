package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import java.util.List;
import java.util.function.BiPredicate;

/** The shipped rules, except that they throw for an event that meets a condition. */
record PlantedBug(BiPredicate<ClusterState, Event> throwsFor) implements Rules {
  @Override
  public Step apply(ClusterState state, Batch batch) {
    Batch clock = new Batch(batch.elapsedMillis(), batch.wallMillis(), List.of());
    ClusterState current = StateMachine.apply(state, clock).next();
    for (Event event : batch.events()) {
      if (throwsFor.test(current, event)) {
        throw new IllegalStateException("planted");
      }
      current = StateMachine.apply(current, new Batch(0, 0, List.of(event))).next();
    }
    return StateMachine.apply(state, batch);
  }
}

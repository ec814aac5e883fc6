package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * The function that applies a batch to the state. It is {@link StateMachine#apply}, except in tests
 * that plant a bug. It has no side effects, so it can be tried on any state.
 */
@FunctionalInterface
interface Rules {
  Step apply(ClusterState state, Batch batch);

  /**
   * Applies a batch event by event, and leaves out each event whose rule throws.
   *
   * @param failed receives the exception and the position of each such event
   */
  default ClusterState attempt(ClusterState state, Batch batch, ObjIntConsumer<Throwable> failed) {
    ClusterState current =
        apply(state, new Batch(batch.elapsedMillis(), batch.wallMillis(), List.of())).next();
    List<Event> events = batch.events();
    for (int position = 0; position < events.size(); position++) {
      try {
        current = apply(current, new Batch(0, 0, List.of(events.get(position)))).next();
      } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError bug) {
        failed.accept(bug, position);
      }
    }
    return current;
  }
}

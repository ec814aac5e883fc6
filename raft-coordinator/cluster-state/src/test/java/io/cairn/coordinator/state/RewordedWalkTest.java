package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.protocol.FormatLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Applies a random log twice, the second time with other texts in all events that carry one. */
class RewordedWalkTest {
  private static final int SEEDS = 12;
  private static final int STEPS = 1_500;

  @Test
  void otherReasonsInTheEventsGiveTheSameHash() {
    int otherTexts = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      int level = seed % 3 == 0 ? RuleLevel.HASH_WITHOUT_TEXTS : FormatLevel.NEWEST;
      RandomEvents plain = new RandomEvents(seed, level);
      RandomEvents events = seed % 2 == 0 ? plain.withUpgrades() : plain;
      ClusterState state = apply(ClusterState.empty(), 0, new MemberEvent.Bootstrap("cluster-1"));
      state = apply(state, 0, new MemberEvent.FormatRaised(level));
      ClusterState twin = state;
      for (int step = 0; step < STEPS; step++) {
        Event event = events.next(state);
        long elapsed = events.elapsed();
        state = apply(state, elapsed, event);
        twin = apply(twin, elapsed, reworded(event, step));
        assertEquals(state.stateHash(), twin.stateHash(), "seed " + seed + ", step " + step);
        otherTexts += state.hash(true) == twin.hash(true) ? 0 : 1;
      }
    }
    assertTrue(otherTexts > SEEDS * STEPS / 2, "the texts differed in " + otherTexts + " states");
  }

  private static ClusterState apply(ClusterState state, long elapsed, Event event) {
    Batch batch = new Batch(elapsed, state.wallMillis() + 2, List.of(event));
    return StateMachine.apply(state, batch).next();
  }

  /** Replaces the event's text with an empty one, a short one, or one that must be shortened. */
  private static Event reworded(Event event, int step) {
    String text = List.of("", "other words", "many words ".repeat(100)).get(step % 3);
    if (event instanceof JobEvent.TaskStatusUpdate e) {
      return new JobEvent.TaskStatusUpdate(
          e.job(),
          e.attempt(),
          e.task(),
          e.phase(),
          e.checkpoint(),
          text,
          e.salvage(),
          e.incurable(),
          e.storeOutage(),
          text,
          e.fatal(),
          false);
    }
    if (event instanceof CheckpointEvent.AbortCheckpoint e) {
      return new CheckpointEvent.AbortCheckpoint(
          e.job(),
          e.checkpoint(),
          e.reason(),
          text,
          e.task(),
          e.requestId(),
          e.who(),
          e.storeOutage());
    }
    return event;
  }
}

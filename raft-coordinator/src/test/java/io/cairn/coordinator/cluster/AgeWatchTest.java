package io.cairn.coordinator.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.alarm.StateAlarms;
import io.cairn.coordinator.replication.AppliedListener.Applied;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgeWatchTest {
  private static final long WALL = 1_700_000_000_000L;

  private long nanos = 5;
  private ClusterState state = Scenario.deploying(Samples.pipeline("orders", 1)).state();
  private final AgeWatch ages = new AgeWatch(state, () -> nanos);

  private void pass(long millis, Event... events) {
    nanos += millis * 1_000_000;
    Batch batch = new Batch(millis, WALL, List.of(events));
    Step step = StateMachine.apply(state, batch);
    ages.onApplied(new Applied(1, new Term(1), state, batch, step));
    state = step.next();
  }

  private String told() {
    return String.join(
        ", ",
        StateAlarms.of(state, ages.of(state)).stream()
            .map(alarm -> alarm.severity() + " " + alarm.what())
            .toList());
  }

  @Test
  void aStatusGrowsOldWhileTheLogGoesOnAndWhileItStandsStill() {
    assertEquals("WARNING is DEPLOYING", told());
    for (int second = 0; second < 9; second++) {
      pass(1_000);
    }
    assertEquals("WARNING is DEPLOYING", told());
    nanos += 2_000_000_000L;
    assertEquals("CRITICAL is DEPLOYING", told());
  }

  @Test
  void leadersAreCountedByWhenTheyBeganAndNotWhenSomebodyLooked() {
    pass(1, new MemberEvent.LeaderStarted(1, "c1"));
    pass(30_000, new MemberEvent.LeaderStarted(2, "c2"));
    pass(31_000, new MemberEvent.LeaderStarted(3, "c1"));
    assertEquals(2, ages.of(state).leadersWithin(60_000, state));
    AgeWatch later = new AgeWatch(state, () -> nanos);
    assertEquals(0, later.of(state).leadersWithin(60_000, state), "it saw none of them begin");
  }

  @Test
  void aCheckpointIsMissedAlsoWhileLeadersComeAndGo() {
    Scenario saved = Scenario.running(Samples.pipeline("orders", 1)).completed(1, 1);
    state = saved.state();
    for (int term = 1; term <= 5; term++) {
      assertEquals("", told());
      nanos += 3_000_000_000L; // an election, which the cluster's time leaves out
      pass(1, new MemberEvent.LeaderStarted(term, "c1"));
    }
    assertEquals("CRITICAL no checkpoint completes", told());
    state = saved.completed(1, 2).state();
    assertEquals("", told());
  }
}

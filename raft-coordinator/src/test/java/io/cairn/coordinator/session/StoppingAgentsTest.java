package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.alarm.StateAlarms;
import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoppingAgentsTest {
  private static final AgentId A1 = new AgentId("a1");
  private static final Incarnation FIRST = new Incarnation(1);
  private static final Event STOPS = new AgentEvent.AgentStopping(A1, FIRST);
  private static final Event LEAVES = new AgentEvent.AgentLost(A1, FIRST, SalvageWait.NONE, true);

  private ClusterState state = ClusterState.empty();

  private void apply(Event... events) {
    state = StateMachine.apply(state, new Batch(1, 1, List.of(events))).next();
  }

  private void runAJobOnA1(int level) {
    apply(
        new MemberEvent.Bootstrap("cluster"),
        new MemberEvent.FormatRaised(level),
        Samples.register("a1", "n1", 1),
        new JobEvent.SubmitJob("submit", Samples.sourceOnly("job")),
        Samples.start(1, 0, 0, 1, new Placement(A1, FIRST)),
        Samples.status(1, 1, 0, TaskPhase.RUNNING, 0));
  }

  private void move() {
    apply(Samples.request(1, CheckpointKind.RELOCATION, ""));
    assertTrue(StoppingAgents.shouldStay(state, A1), "its tasks take their last checkpoint");
    apply(Samples.inlineAck(1, 1, 0, 1), Samples.durable(1, 1));
  }

  private boolean hasAlarm() {
    return StateAlarms.of(state, Ages.first(state)).stream()
        .anyMatch(alarm -> alarm.subject().equals("a1"));
  }

  @Test
  void anAgentStaysUntilItsTasksHaveMovedAndThenLeavesWithoutAnAlarm() {
    runAJobOnA1(FormatLevel.NEWEST);
    apply(Samples.register("a2", "n2", 1));
    assertTrue(StoppingAgents.shouldStay(state, A1), "the log does not know yet");
    apply(STOPS);
    assertEquals(AgentStatus.DRAINING, state.agent(A1).shownStatus());
    move();
    assertFalse(StoppingAgents.shouldStay(state, A1));

    apply(LEAVES);

    assertEquals(AgentStatus.STOPPED, state.agent(A1).shownStatus());
    assertEquals(0, state.existing(new JobId(1)).counters().restarts());
    assertFalse(hasAlarm());
    apply(Samples.register("a1", "next", 1), STOPS);
    assertTrue(state.agent(A1).mayHostMore(), "its next process takes tasks");
  }

  @Test
  void aDrainThatAPersonAskedForOutlivesTheProcess() {
    runAJobOnA1(FormatLevel.NEWEST);
    apply(STOPS, new AgentEvent.AgentDraining("drain", A1, true, "ada", 1));
    move();

    apply(LEAVES, Samples.register("a1", "next", 1));

    assertEquals(AgentStatus.DRAINING, state.agent(A1).shownStatus());
  }

  @Test
  void anAgentWhoseTasksFitNowhereDoesNotWaitAndCountsAsLost() {
    runAJobOnA1(FormatLevel.NEWEST);
    apply(STOPS);
    assertFalse(StoppingAgents.shouldStay(state, A1));

    apply(LEAVES);

    assertEquals(AgentStatus.LOST, state.agent(A1).shownStatus());
    assertTrue(hasAlarm());
  }

  @Test
  void beforeTheFormatLevelAllowsItNothingIsLoggedAndNobodyWaits() {
    runAJobOnA1(SinceLevel.STOPPING_AGENTS - 1);
    apply(Samples.register("a2", "n2", 1));

    assertFalse(StoppingAgents.isUnrecorded(state, A1));
    assertFalse(StoppingAgents.shouldStay(state, A1));
  }
}

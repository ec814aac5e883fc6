package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.RuleLevel;
import org.junit.jupiter.api.Test;

/** A cluster has seen as many agent ids as it can hold, and another agent registers. */
class AgentLimitTest {
  private static final int MAX_AGENTS = 1_000;

  private static Scenario full(int level) {
    Scenario scenario = Scenario.bootstrapped(level);
    for (int number = 3; number <= MAX_AGENTS; number++) {
      scenario.then(Samples.register("a" + number, "n", 1));
    }
    return scenario;
  }

  private static Event lost(int number) {
    return new AgentEvent.AgentLost(
        new AgentId("a" + number), new Incarnation(number), SalvageWait.NONE, true);
  }

  @Test
  void theLostAgentThatWasStartedFirstMakesRoom() {
    Scenario scenario = full(RuleLevel.FORGOTTEN_AGENTS).then(lost(100)).then(lost(7));
    assertTrue(scenario.then(Samples.register("new", "n", 1)).last().isAccepted());
    assertEquals(MAX_AGENTS, scenario.state().agents().size());
    assertNull(scenario.state().agent(new AgentId("a7")));
    assertNotNull(scenario.state().agent(new AgentId("a100")));
  }

  @Test
  void aRegisteredAgentNeverMakesRoom() {
    Scenario scenario = full(RuleLevel.FORGOTTEN_AGENTS);
    assertFalse(scenario.then(Samples.register("new", "n", 1)).last().isAccepted());
  }

  @Test
  void anOlderLogReplaysAsBefore() {
    Scenario scenario = full(RuleLevel.FORGOTTEN_AGENTS - 1).then(lost(7));
    assertFalse(scenario.then(Samples.register("new", "n", 1)).last().isAccepted());
  }
}

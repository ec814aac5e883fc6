package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProbeMessagesTest {
  @Test
  void eachAgentProbesThreeOthersAndIsProbedByThreeWhateverTheSizeOfTheCluster() {
    for (int size : List.of(4, 100, 1_000)) {
      List<Event> events = new ArrayList<>(List.of(new MemberEvent.Bootstrap("c")));
      for (int i = 0; i < size; i++) {
        events.add(
            new AgentEvent.RegisterAgent(
                new AgentId("a" + i), "n", "a" + i, 1, 1, SalvageWait.NONE, "", ""));
      }
      ClusterState state = StateMachine.apply(ClusterState.empty(), new Batch(0, 0, events)).next();
      Map<String, Integer> probed = new HashMap<>();
      for (AgentId agent : state.agents().entries().keySet()) {
        var peers = ProbeMessages.peersOf(agent, state);
        assertEquals(
            3, peers.stream().filter(peer -> !peer.getHost().equals(agent.value())).count());
        peers.forEach(peer -> probed.merge(peer.getHost(), 1, Integer::sum));
      }
      assertEquals(Set.of(3), Set.copyOf(probed.values()));
    }
  }

  @Test
  void anExcludedAgentGetsQuestionsOnlyIfNoOtherIsLeft() {
    Scenario cluster = Scenario.running();
    AgentId sick = new AgentId("a1");
    AgentId other = new AgentId("a2");
    cluster.apply(new HealthEvent.AgentExcluded(sick, 0, Symptom.STORE, ""));
    assertTrue(ProbeMessages.isSpared(sick, cluster.state));
    assertFalse(ProbeMessages.isSpared(other, cluster.state));

    cluster.apply(new AgentEvent.AgentLost(other, new Incarnation(2), SalvageWait.NONE, false));
    assertFalse(ProbeMessages.isSpared(sick, cluster.state));
  }
}

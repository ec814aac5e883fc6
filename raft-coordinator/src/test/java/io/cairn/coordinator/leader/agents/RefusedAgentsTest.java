package io.cairn.coordinator.leader.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RefusedAgentsTest {
  private static final AgentId STRANGER = new AgentId("a9");
  private final AtomicLong nanos = new AtomicLong();
  private final RefusedAgents refused = new RefusedAgents(nanos::get);

  private List<String> told() {
    return refused.of(ClusterState.empty()).stream()
        .map(each -> each.agent() + " " + each.forMillis() + " " + each.why())
        .toList();
  }

  @Test
  void aStrangerIsToldForAWhileFromTheFirstTimeOn() {
    refused.put(STRANGER, "no");
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
    refused.put(STRANGER, "no");
    assertEquals(List.of("a9 5000 no"), told());
    nanos.addAndGet(TimeUnit.MINUTES.toNanos(10));
    assertEquals(List.of(), told());
  }

  @Test
  void whoIsInIsNotToldAnyMore() {
    refused.put(STRANGER, "no");
    refused.registered(STRANGER);
    assertEquals(List.of(), told());
  }
}

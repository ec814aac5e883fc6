package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.UnfencedJobs;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** When a closed connection and a probe of the data port prove that an agent is dead. */
final class AgentDeathsTest {
  private static final AgentId ID = new AgentId("a1");
  private static final Incarnation FIRST = new Incarnation(1);
  private static final AgentState AGENT =
      new AgentState(
          ID,
          FIRST,
          AgentStatus.REGISTERED,
          "n",
          "host",
          9,
          4,
          List.of(),
          null,
          0,
          "",
          false,
          List.of(),
          "",
          UnfencedJobs.NONE);

  private final Queue<Consumer<ProbeResult>> probes = new ArrayDeque<>();
  private final AgentLiveness liveness = new AgentLiveness(() -> 0);
  private final AgentDeaths deaths =
      new AgentDeaths((host, port, delay, result) -> probes.add(result), Runnable::run, liveness);

  private void connect(ProbeResult port) {
    liveness.heard(ID, FIRST);
    deaths.sessionBegan(AGENT);
    probes.remove().accept(port);
  }

  private void disconnect() {
    liveness.disconnected(ID, FIRST);
    deaths.connectionClosed(ID);
  }

  private boolean isDead() {
    return liveness.of(ID, FIRST).orElseThrow().dead();
  }

  @Test
  void aPortThatClosesShortlyAfterTheConnectionProvesTheDeath() {
    connect(ProbeResult.ACCEPTS);
    disconnect();
    probes.remove().accept(ProbeResult.ACCEPTS);
    assertFalse(isDead());
    probes.remove().accept(ProbeResult.REFUSES);
    assertTrue(isDead());
  }

  @Test
  void aProbeThatTheClosingPortResetsIsRepeated() {
    connect(ProbeResult.ACCEPTS);
    disconnect();
    probes.remove().accept(ProbeResult.SILENT);
    assertFalse(isDead());
    probes.remove().accept(ProbeResult.REFUSES);
    assertTrue(isDead());
  }

  @Test
  void aPortThatWasNeverOpenProvesNothing() {
    connect(ProbeResult.REFUSES);
    disconnect();
    assertEquals(0, probes.size());
    assertFalse(isDead());
  }

  @Test
  void aPortThatDoesNotAnswerProvesNothing() {
    connect(ProbeResult.ACCEPTS);
    disconnect();
    probes.remove().accept(ProbeResult.SILENT);
    probes.remove().accept(ProbeResult.SILENT);
    assertEquals(0, probes.size());
    assertFalse(isDead());
  }

  @Test
  void aPortThatStaysOpenIsProbedOnlyAFewTimes() {
    connect(ProbeResult.ACCEPTS);
    disconnect();
    for (int probe = 0; probe < 5; probe++) {
      probes.remove().accept(ProbeResult.ACCEPTS);
    }
    assertEquals(0, probes.size());
    assertFalse(isDead());
  }

  @Test
  void aRefusalCountsForNothingOnceTheAgentHasANewSession() {
    connect(ProbeResult.ACCEPTS);
    disconnect();
    Consumer<ProbeResult> late = probes.remove();
    connect(ProbeResult.ACCEPTS);
    liveness.disconnected(ID, FIRST);
    late.accept(ProbeResult.REFUSES);
    assertFalse(isDead());
  }
}

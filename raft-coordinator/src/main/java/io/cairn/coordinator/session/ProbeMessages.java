package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.leader.agents.FailedLinks;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Text;
import io.cairn.process.health.Reading;
import io.cairn.protocol.v1.Exhaustion;
import io.cairn.protocol.v1.ExitWish;
import io.cairn.protocol.v1.OwnProbes;
import io.cairn.protocol.v1.ProbeReading;
import io.cairn.protocol.v1.ProbedPeer;
import io.cairn.protocol.v1.StoreWarningReport;
import io.cairn.storage.blob.StoreWarning;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/**
 * Reads the results of an agent's probes from its heartbeat, and decides what it is asked in
 * return.
 */
final class ProbeMessages {
  /**
   * An agent probes the links to so many others, whatever the size of the cluster. A sick agent
   * thus has up to six failed links, and each of its peers at most two.
   */
  static final int PEERS = 3;

  private ProbeMessages() {}

  static AgentSigns signs(
      OwnProbes probes,
      Map<Placement, FailedLinks.Link> links,
      Map<AgentSigns.Upload, Long> uploadedBytes) {
    Map<Symptom, Reading> readings = new EnumMap<>(Symptom.class);
    readings.put(Symptom.DISK, reading(probes.getDisk()));
    readings.put(Symptom.STORE, reading(probes.getStore()));
    readings.put(Symptom.THREADS, reading(probes.getThreads()));
    if (probes.hasExhaustion()) {
      Exhaustion lack = probes.getExhaustion();
      readings.put(
          Symptom.RESOURCES, Reading.failing(Math.max(1, lack.getForMillis()), lack.getWhy()));
    }
    ExitWish wish = probes.getExitWish();
    return new AgentSigns(
        readings,
        links,
        uploadedBytes,
        probes.hasExitWish()
            ? new AgentSigns.Exit(Text.reason(wish.getWhy()), wish.getForMillis(), wish.getJobId())
            : null,
        Set.copyOf(probes.getUnreachableCoordinatorsList()));
  }

  static StoreWarning warning(StoreWarningReport message) {
    return new StoreWarning(
        message.getSubject(), message.getWhat(), message.getWhy(), message.getNext());
  }

  private static Reading reading(ProbeReading message) {
    return new Reading(
        message.getTroubleMillis(),
        message.getFailingMillis(),
        message.getHealthyMillis(),
        message.getWhy());
  }

  /** Returns whether an agent is spared the questions that any agent can answer. */
  static boolean isSpared(AgentId id, ClusterState state) {
    AgentState agent = state.agent(id);
    return agent != null
        && agent.isExcluded()
        && state.agents().entries().values().stream()
            .anyMatch(
                other ->
                    other.status() == AgentStatus.REGISTERED
                        && !other.isExcluded()
                        && other.pool().equals(agent.pool()));
  }

  /**
   * Returns the registered agents that follow this one in the ring of its pool's ids. Pools
   * exchange no records, so a firewall may stand between them.
   */
  static List<ProbedPeer> peersOf(AgentId self, ClusterState state) {
    List<ProbedPeer> peers = new ArrayList<>();
    NavigableMap<AgentId, AgentState> agents = state.agents().entries();
    String pool = poolOf(self, state);
    AgentId at = self;
    for (int left = agents.size() - 1; left > 0 && peers.size() < PEERS; left--) {
      Map.Entry<AgentId, AgentState> next = agents.higherEntry(at);
      AgentState agent = (next == null ? agents.firstEntry() : next).getValue();
      at = agent.id();
      if (agent.status() == AgentStatus.REGISTERED && agent.pool().equals(pool)) {
        peers.add(
            ProbedPeer.newBuilder().setHost(agent.dataHost()).setPort(agent.dataPort()).build());
      }
    }
    return peers;
  }

  /** Returns the agent's pool, or an empty string if the agent has been removed. */
  static String poolOf(AgentId id, ClusterState state) {
    AgentState agent = state.agent(id);
    return agent == null ? "" : agent.pool();
  }
}

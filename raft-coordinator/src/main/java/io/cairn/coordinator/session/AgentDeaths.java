package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.value.AgentId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that an agent's process has died, so that jobs can recover before the agent's lease
 * expires. The lease is the timeout for the agent's heartbeats.
 *
 * <p>When a process ends, the kernel closes its connections and refuses new ones. Neither sign is
 * proof on its own, because a connection can break between live processes, and a firewall can
 * refuse connections. An agent therefore counts as dead only if all of this holds:
 *
 * <ul>
 *   <li>Its data port accepted a connection from this coordinator during its session.
 *   <li>The session's connection was then closed, and not by this coordinator.
 *   <li>The port refuses connections now, and the agent has not opened another session.
 * </ul>
 *
 * <p>A frozen process still accepts connections, and a machine that has vanished does not answer.
 * In both cases the agent counts as lost only when its lease expires. Only the single thread that
 * runs all sessions may use this class.
 */
final class AgentDeaths {
  /**
   * The number of probes after a connection has closed. One is not enough, because a dying process
   * may close its connections first and its listening socket only later.
   */
  private static final int PROBES = 5;

  /**
   * The number of unanswered probes that end the probing. One proves too little, because a probe is
   * reset or dropped if it arrives while the listening socket closes. More would keep the probes of
   * other agents waiting.
   */
  private static final int SILENT_PROBES = 2;

  /** The pause before the second probe. It doubles each time, so all pauses add up to 300 ms. */
  private static final long FIRST_PAUSE_MILLIS = 20;

  private static final Logger log = LoggerFactory.getLogger(AgentDeaths.class);

  private final PortProbes probes;
  private final Executor owner;
  private final AgentLiveness liveness;

  /** The newest session of each agent, for as long as it is open or being probed. */
  private final Map<AgentId, Watched> watched = new HashMap<>();

  private static final class Watched {
    private final AgentState agent;
    private boolean wasOpen;
    private int silentProbes;

    private Watched(AgentState agent) {
      this.agent = agent;
    }
  }

  AgentDeaths(PortProbes probes, Executor owner, AgentLiveness liveness) {
    this.probes = probes;
    this.owner = owner;
    this.liveness = liveness;
  }

  /** Finds out whether this coordinator can reach the data port of an agent that is alive. */
  void sessionBegan(AgentState agent) {
    Watched session = new Watched(agent);
    watched.put(agent.id(), session);
    probe(session, 0, result -> session.wasOpen = result == ProbeResult.ACCEPTS);
  }

  /** Probes an agent whose connection was closed by the other side or by the network. */
  void connectionClosed(AgentId agent) {
    Watched session = watched.get(agent);
    if (session != null && session.wasOpen) {
      probeUntilDead(session, 0);
    }
  }

  /** Forgets all other agents. An agent that was never probed is forgotten only in this way. */
  void retain(Predicate<AgentId> known) {
    watched.keySet().removeIf(known.negate());
  }

  /** Forgets all agents, because this coordinator is no longer the leader. */
  void clear() {
    watched.clear();
  }

  private void probeUntilDead(Watched session, int done) {
    AgentState agent = session.agent;
    probe(
        session,
        done == 0 ? 0 : FIRST_PAUSE_MILLIS << (done - 1),
        result -> {
          if (result == ProbeResult.SILENT) {
            session.silentProbes++;
          }
          if (result == ProbeResult.REFUSES) {
            log.info("agent {} is dead: it disconnected and its port is closed", agent.id());
            watched.remove(agent.id());
            liveness.provedDead(agent.id(), agent.incarnation());
          } else if (session.silentProbes < SILENT_PROBES && done + 1 < PROBES) {
            probeUntilDead(session, done + 1);
          } else {
            watched.remove(agent.id());
          }
        });
  }

  /** Probes the agent's port, and drops the result if the agent has a newer session by then. */
  private void probe(Watched session, long delayMillis, Consumer<ProbeResult> then) {
    AgentState agent = session.agent;
    probes.probe(
        agent.dataHost(),
        agent.dataPort(),
        delayMillis,
        result ->
            owner.execute(
                () -> {
                  if (watched.get(agent.id()) == session) {
                    then.accept(result);
                  }
                }));
  }
}

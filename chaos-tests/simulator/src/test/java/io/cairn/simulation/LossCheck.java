package io.cairn.simulation;

import io.cairn.coordinator.state.model.AgentState;
import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Checks that one coordinator process declares no living agent lost that it has heard within the
 * lease. The check measures the silence itself, from the messages that arrive. It judges a loss
 * when that is proposed, because the agent may speak again before the proposal is applied.
 */
final class LossCheck {
  private final Cluster cluster;
  private final LongSupplier nanoClock;
  private final Map<String, Long> heardNanos = new TreeMap<>();
  private long electedNanos;

  LossCheck(Cluster cluster, LongSupplier nanoClock) {
    this.cluster = cluster;
    this.nanoClock = nanoClock;
  }

  void elected() {
    electedNanos = nanoClock.getAsLong();
  }

  long leadsForMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - electedNanos);
  }

  /** Returns a handler that notes each message of the agent's session, and then passes it on. */
  ConnectionHandler<AgentMessage, CoordinatorMessage> listening(
      String agent, ConnectionHandler<AgentMessage, CoordinatorMessage> sessions) {
    return new ConnectionHandler<>() {
      @Override
      public void onOpen(FramedConnection<CoordinatorMessage> connection) {
        sessions.onOpen(connection);
      }

      @Override
      public void onMessage(FramedConnection<CoordinatorMessage> connection, AgentMessage message) {
        if (!message.hasHello()) {
          heardNanos.put(agent, nanoClock.getAsLong());
        }
        sessions.onMessage(connection, message);
      }

      @Override
      public void onWritabilityChanged(FramedConnection<CoordinatorMessage> connection) {
        sessions.onWritabilityChanged(connection);
      }

      @Override
      public void onClosed(FramedConnection<CoordinatorMessage> connection, String reason) {
        sessions.onClosed(connection, reason);
      }
    };
  }

  /** The leader proposes the loss of this agent. */
  void declaresLost(AgentState known) {
    SimAgent agent = cluster.agent(known.id());
    long since = Math.max(electedNanos, heardNanos.getOrDefault(agent.id, electedNanos));
    long silent = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - since);
    long lease =
        leadsForMillis() < 2 * SimCoordinator.LEASE_MILLIS
            ? SimCoordinator.LEASE_MILLIS
            : cluster.setup().shortestLeaseMillis();
    boolean alive = agent.isStaying() && agent.nonce().equals(known.nonce());
    Violation.unless(
        !alive || silent >= lease,
        "%s is declared lost though it lives, and was heard %d ms ago; its lease is %d ms",
        agent.id,
        silent,
        lease);
    String how =
        silent < lease
            ? "proof of death"
            : silent < SimCoordinator.LEASE_MILLIS ? "the short lease" : "the lease";
    cluster.world().count("agent lost by " + how);
  }
}

package io.cairn.coordinator.leader.agents;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Remembers the agents whose registration was refused, so that an alarm can say why they are
 * missing. Such an agent exits or keeps retrying, and an administrator would otherwise see only
 * that it is absent. The list exists only in the leader's memory. This class is thread-safe.
 */
public final class RefusedAgents {
  private static final int MOST = 100;

  /**
   * How long a refusal stays in the alarm if the agent has never been registered before. The time
   * is limited because such an agent may never try again.
   */
  private static final long STRANGER_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final Map<AgentId, Row> rows = new ConcurrentHashMap<>();
  private final LongSupplier nanoClock;

  private record Row(String why, long firstNanos, long lastNanos) {}

  public RefusedAgents(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Records a refusal of this agent. */
  public void put(AgentId agent, String why) {
    long now = nanoClock.getAsLong();
    if (rows.size() < MOST || rows.containsKey(agent)) {
      rows.merge(
          agent,
          new Row(why, now, now),
          (old, next) -> old.why().equals(why) ? new Row(why, old.firstNanos(), now) : next);
    }
  }

  /** Forgets an agent, because it has now registered. */
  public void registered(AgentId agent) {
    rows.remove(agent);
  }

  /** Returns the refused agents that are not registered at present. */
  public List<ReplicaInfo.RefusedAgent> of(ClusterState state) {
    long now = nanoClock.getAsLong();
    List<ReplicaInfo.RefusedAgent> refused = new ArrayList<>();
    rows.forEach(
        (id, row) -> {
          AgentState known = state.agent(id);
          boolean missed =
              known == null
                  ? now - row.lastNanos() < STRANGER_NANOS
                  : known.status() == AgentStatus.LOST;
          if (missed) {
            long forMillis = TimeUnit.NANOSECONDS.toMillis(now - row.firstNanos());
            refused.add(new ReplicaInfo.RefusedAgent(id.value(), forMillis, row.why()));
          }
        });
    return refused;
  }

  public void clear() {
    rows.clear();
  }
}

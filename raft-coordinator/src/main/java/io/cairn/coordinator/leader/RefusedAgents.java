package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AgentStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Agents that wanted to register and may not. They end, or come again and again: who looks after
 * the cluster sees only that they are not there. Thread-safe; the leader's memory.
 */
public final class RefusedAgents {
  private static final int MOST = 100;

  /** An agent that the cluster does not know may never come again. */
  private static final long STRANGER_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final Map<AgentId, Row> rows = new ConcurrentHashMap<>();
  private final LongSupplier nanoClock;

  private record Row(String why, long firstNanos, long lastNanos) {}

  /**
   * One of them.
   *
   * @param why it was refused, and after a colon what helps
   */
  public record Refusal(String agent, long forMillis, String why) {}

  RefusedAgents(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** It has come again, or for the first time. */
  public void put(AgentId agent, String why) {
    long now = nanoClock.getAsLong();
    if (rows.size() < MOST || rows.containsKey(agent)) {
      rows.merge(
          agent,
          new Row(why, now, now),
          (old, next) -> old.why().equals(why) ? new Row(why, old.firstNanos(), now) : next);
    }
  }

  /** It may, after all. */
  public void registered(AgentId agent) {
    rows.remove(agent);
  }

  /** Those that are not here. */
  public List<Refusal> of(ClusterState state) {
    long now = nanoClock.getAsLong();
    List<Refusal> refused = new ArrayList<>();
    rows.forEach(
        (id, row) -> {
          AgentState known = state.agent(id);
          boolean missed =
              known == null
                  ? now - row.lastNanos() < STRANGER_NANOS
                  : known.status() == AgentStatus.LOST;
          if (missed) {
            long forMillis = TimeUnit.NANOSECONDS.toMillis(now - row.firstNanos());
            refused.add(new Refusal(id.value(), forMillis, row.why()));
          }
        });
    return refused;
  }

  void clear() {
    rows.clear();
  }
}

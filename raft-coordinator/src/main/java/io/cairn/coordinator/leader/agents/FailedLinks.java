package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Incarnation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Records which agents cannot connect to which other agents, according to their heartbeats. This
 * class is thread-safe, and holds one entry per agent.
 */
public final class FailedLinks {
  /**
   * A connection that an agent has tried and failed to open.
   *
   * @param host the other agent's host
   * @param port the other agent's port
   * @param forMillis the time since the first failure
   * @param lastMillis the time since the last failure
   */
  public record Link(
      @Field(1) String host,
      @Field(2) int port,
      @Field(3) long forMillis,
      @Field(4) long lastMillis,
      @Field(5) String why) {}

  private record Reported(Incarnation incarnation, long nanos, List<Link> links) {}

  private final Map<AgentId, Reported> rows = new ConcurrentHashMap<>();
  private final Map<AgentId, Long> begun = new ConcurrentHashMap<>();
  private final LongSupplier nanoClock;

  public FailedLinks(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Records that a session with an agent has begun. Earlier failures to reach that agent no longer
   * count, because it was not running then.
   */
  public void begins(AgentId agent) {
    begun.put(agent, nanoClock.getAsLong());
  }

  /** Replaces an agent's failed connections with those from its newest heartbeat. */
  public void put(AgentId agent, Incarnation incarnation, List<Link> links) {
    if (links.isEmpty()) {
      rows.remove(agent);
    } else {
      rows.put(agent, new Reported(incarnation, nanoClock.getAsLong(), List.copyOf(links)));
    }
  }

  /** Returns the failed connections from this agent to other registered agents. */
  public SortedMap<AgentId, Link> of(AgentState from, ClusterState state) {
    SortedMap<AgentId, Link> found = new TreeMap<>();
    Reported report = rows.get(from.id());
    if (report != null && report.incarnation().equals(from.incarnation())) {
      Map<Map.Entry<String, Integer>, Link> links = new HashMap<>();
      report.links().forEach(link -> links.putIfAbsent(Map.entry(link.host(), link.port()), link));
      for (AgentState agent : state.agents().values()) {
        Link link = links.get(Map.entry(agent.dataHost(), agent.dataPort()));
        if (link != null
            && agent.status() == AgentStatus.REGISTERED
            && wasThere(agent.id(), report, link)) {
          found.put(agent.id(), link);
        }
      }
    }
    return found;
  }

  private boolean wasThere(AgentId agent, Reported report, Link link) {
    Long since = begun.get(agent);
    return since != null
        && report.nanos() - TimeUnit.MILLISECONDS.toNanos(link.lastMillis()) - since > 0;
  }

  /** Forgets all other agents. */
  public void retain(Predicate<AgentId> known) {
    rows.keySet().removeIf(known.negate());
    begun.keySet().removeIf(known.negate());
  }

  public void clear() {
    rows.clear();
    begun.clear();
  }
}

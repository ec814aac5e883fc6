package io.cairn.coordinator.leader.placement;

import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the tasks of a job to agents. Only the head of each operator chain is placed, and the
 * rest of the chain follows it. This class has no side effects.
 *
 * <p>The first choice for a chain is its {@linkplain Homes home}, the agent that has its state. The
 * second choice is the agent on which the chain ran before. Unless the chain is firmly tied to its
 * home, the agent must stay within its fair share, which is the job's number of chains divided by
 * the number of agents, rounded up. The remaining chains go to the agents on which all jobs
 * together use the fewest slots, and among those to the least loaded zone. The chains of a
 * {@linkplain TaskGroups group} stay together if one agent has enough slots for them.
 *
 * <p>Once other jobs use two slots on every agent, a job with fewer chains than there are agents
 * puts its chains together in pairs. The agents then still differ by at most two slots, and the
 * loss or restart of one agent disturbs half as many jobs.
 */
public final class TaskPlacement {
  private final JobGraph graph;
  private final OperatorChains chains;
  private final SortedMap<AgentId, Room> rooms = new TreeMap<>();
  private final Placement[] places;
  private final int share;
  private final boolean pairs;

  private static final class Zone {
    private int taken;
  }

  private static final class Room {
    private final Placement place;
    private final Zone zone;
    private final int free;
    private final int ofOthers;
    private int taken;

    private Room(Placement place, Zone zone, int free, int ofOthers) {
      this.ofOthers = ofOthers;
      this.place = place;
      this.zone = zone;
      this.free = free;
    }

    private Placement take() {
      taken++;
      zone.taken++;
      return place;
    }

    private int load() {
      return ofOthers + taken;
    }

    private boolean isLessLoadedThan(Room other) {
      if (load() != other.load()) {
        return load() < other.load();
      }
      return taken == other.taken ? zone.taken < other.zone.taken : taken < other.taken;
    }
  }

  private TaskPlacement(
      JobGraph graph,
      OperatorChains chains,
      List<AgentState> agents,
      Map<AgentId, Integer> used,
      Map<String, Integer> destination) {
    this.graph = graph;
    this.chains = chains;
    Map<String, Zone> zones = new HashMap<>();
    for (AgentState agent : agents) {
      int ofOthers = used.getOrDefault(agent.id(), 0);
      int free = agent.slots() - ofOthers;
      if (!destination.isEmpty()) {
        free = Math.min(free, destination.getOrDefault(agent.id().value(), 0));
      }
      Zone zone = zones.computeIfAbsent(agent.zoneOrHost(), name -> new Zone());
      rooms.put(
          agent.id(),
          new Room(new Placement(agent.id(), agent.incarnation()), zone, free, ofOthers));
    }
    this.places = new Placement[graph.taskCount()];
    this.pairs =
        chains.count() < rooms.size()
            && rooms.values().stream().allMatch(room -> room.ofOthers >= 2);
    this.share = pairs ? 2 : shareOf(chains.count());
  }

  /**
   * Places every task of the job.
   *
   * @param graph the graph to deploy, which differs from the job's own while a rescale is prepared
   * @param agents the agents that may get tasks
   * @param homes the preferred agents, by the number of each chain's first task
   * @return one placement per task, in task order; empty if there are not enough free slots
   */
  public static Optional<List<Placement>> place(
      LeaderView view,
      JobState job,
      JobGraph graph,
      List<AgentState> agents,
      Map<Integer, Homes.Home> homes) {
    OperatorChains chains = Slots.chains(view.state(), graph);
    Map<AgentId, Integer> used = view.takenExcept(job.id());
    // A destination that a user has named gives way if its agents no longer have the room.
    return Optional.ofNullable(job.attempt())
        .map(AttemptState::destination)
        .filter(destination -> !destination.isEmpty())
        .flatMap(
            destination ->
                new TaskPlacement(graph, chains, agents, used, destination).place(job, homes))
        .or(() -> new TaskPlacement(graph, chains, agents, used, Map.of()).place(job, homes));
  }

  private Optional<List<Placement>> place(JobState job, Map<Integer, Homes.Home> homes) {
    stay(job);
    long missing = IntStream.range(0, places.length).filter(this::needsSlot).count();
    long free =
        rooms.values().stream().mapToLong(room -> Math.max(0, room.free - room.taken)).sum();
    if (free < missing) {
      return Optional.empty();
    }
    AttemptState attempt = job.attempt();
    boolean rescaled = attempt != null && attempt.placement().size() != places.length;
    goHome(homes, rescaled);
    List<List<Integer>> homeless = new ArrayList<>();
    for (List<Integer> whole : TaskGroups.of(graph, chains, share)) {
      List<Integer> group = whole.stream().filter(this::needsSlot).toList();
      if (group.isEmpty()) {
        continue;
      }
      boolean displaced = rescaled && homes.containsKey(group.get(0));
      Room before = displaced ? null : roomBefore(attempt, group);
      if (before != null && before.taken < share) {
        group.forEach(task -> places[task] = before.take());
      } else {
        homeless.add(group);
      }
    }
    homeless.forEach(this::spread);
    for (int task = 0; task < places.length; task++) {
      if (places[task] == null) {
        places[task] = places[chains.headOf(task)];
      }
    }
    return Optional.of(List.of(places));
  }

  /**
   * Places the chains whose homes have room for them. In a rescale, several new tasks may have the
   * same home, so an agent gets no more than its fair share of each operator either.
   */
  private void goHome(Map<Integer, Homes.Home> homes, boolean rescaled) {
    Map<Map.Entry<AgentId, String>, Integer> ofOperator = new HashMap<>();
    for (Homes.Tie tie : Homes.Tie.values()) {
      homes.forEach(
          (head, home) -> {
            Room room = rooms.get(home.agent());
            if (home.tie() != tie || !needsSlot(head) || room == null || room.taken >= room.free) {
              return;
            }
            OperatorNode operator = graph.operatorOf(head);
            int siblings =
                ofOperator.merge(Map.entry(home.agent(), operator.id()), 1, Integer::sum);
            boolean fair =
                room.taken < share && (!rescaled || siblings <= shareOf(operator.parallelism()));
            if (fair || tie != Homes.Tie.LOOSE) {
              places[head] = room.take();
            }
          });
    }
  }

  private void spread(List<Integer> group) {
    Room together = leastLoaded(group.size());
    for (int task : group) {
      Room room = together == null ? leastLoaded(1) : together;
      if (room == null) {
        throw new IllegalStateException(
            "no free slot is left for a chain, although the slots were counted");
      }
      places[task] = room.take();
    }
  }

  private int shareOf(int count) {
    return (count + rooms.size() - 1) / Math.max(1, rooms.size());
  }

  /** Returns whether the task is the head of a chain that has no place yet. */
  private boolean needsSlot(int task) {
    return places[task] == null && chains.isHead(task);
  }

  /**
   * Keeps the placement of the tasks whose failover regions are still running, and counts their
   * slots as occupied.
   */
  private void stay(JobState job) {
    List<Placement> running = job.status().hasLiveAttempt() ? List.of() : Slots.of(job);
    for (int task = 0; task < running.size(); task++) {
      Placement at = running.get(task);
      if (!at.equals(Placement.NOWHERE)) {
        places[task] = at;
        Room room = rooms.get(at.agent());
        if (room != null && chains.takesSlot(task, running)) {
          var unused = room.take();
        }
      }
    }
    // A task that restarts joins the running tasks with which it shares a slot.
    for (int task = 0; task < running.size(); task++) {
      if (places[task] != null && places[chains.headOf(task)] == null) {
        places[chains.headOf(task)] = places[task];
      }
    }
  }

  /**
   * Returns the agent on which the group's first task ran before, or null if that agent lacks the
   * slots for the whole group.
   */
  private @Nullable Room roomBefore(@Nullable AttemptState attempt, List<Integer> group) {
    int first = group.get(0);
    if (attempt == null || first >= attempt.placement().size()) {
      return null;
    }
    Room room = rooms.get(attempt.placement().get(first).agent());
    return room != null && room.taken + group.size() <= room.free ? room : null;
  }

  /**
   * Returns the least loaded agent that has this many free slots, or null if there is none. An
   * agent on which a pair becomes complete may have one slot more in use.
   */
  private @Nullable Room leastLoaded(int slots) {
    Room best = null;
    for (Room room : rooms.values()) {
      if (room.taken + slots <= room.free && (best == null || room.isLessLoadedThan(best))) {
        best = room;
      }
    }
    if (pairs && slots == 1 && best != null) {
      for (Room room : rooms.values()) {
        if (room.taken == 1 && room.free > 1 && room.load() <= best.load() + 1) {
          return room;
        }
      }
    }
    return best;
  }
}

package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.graph.OperatorChains;
import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the tasks of a job to agents. Only the head of each operator chain is placed, and the
 * rest of the chain follows it. This class has no side effects.
 *
 * <p>The first choice for a chain is an agent that has a local copy of the chain's state. The
 * second choice is the agent on which the chain ran before. In both cases, the agent must stay
 * within its fair share, which is the job's number of chains divided by the number of agents,
 * rounded up. The remaining chains go to the least loaded agents. The chains of a {@linkplain
 * TaskGroups group} stay together if one agent has enough slots for them.
 *
 * <p>If files of the job's checkpoints are missing from the blob store, a local copy may be the
 * only one. A chain then goes to the agent with its local copy even if that exceeds the agent's
 * fair share.
 */
final class TaskPlacement {
  private final OperatorChains chains;
  private final SortedMap<AgentId, Room> rooms = new TreeMap<>();

  private static final class Room {
    private final Placement place;
    private final int free;
    private int taken;

    private Room(Placement place, int free) {
      this.place = place;
      this.free = free;
    }
  }

  private TaskPlacement(
      OperatorChains chains, List<AgentState> agents, Map<AgentId, Integer> used) {
    this.chains = chains;
    for (AgentState agent : agents) {
      int free = agent.slots() - used.getOrDefault(agent.id(), 0);
      rooms.put(agent.id(), new Room(new Placement(agent.id(), agent.incarnation()), free));
    }
  }

  /**
   * Places every task of the job.
   *
   * @param agents the agents that may get tasks
   * @param used the slots that other jobs take, per agent
   * @param keepers returns the agent that has a local copy of a task's state, or null if none has
   * @param chains the job's operator chains
   * @return one placement per task, in task order; empty if there are not enough free slots
   */
  static Optional<List<Placement>> place(
      JobState job,
      OperatorChains chains,
      List<AgentState> agents,
      Map<AgentId, Integer> used,
      IntFunction<@Nullable AgentId> keepers) {
    return new TaskPlacement(chains, agents, used).place(job, keepers);
  }

  private Optional<List<Placement>> place(JobState job, IntFunction<@Nullable AgentId> keepers) {
    int tasks = job.spec().graph().taskCount();
    Placement[] places = new Placement[tasks];
    stay(job, places);
    long missing = IntStream.range(0, tasks).filter(task -> needsSlot(task, places)).count();
    long free =
        rooms.values().stream().mapToLong(room -> Math.max(0, room.free - room.taken)).sum();
    if (free < missing) {
      return Optional.empty();
    }
    int share = (chains.count() + rooms.size() - 1) / Math.max(1, rooms.size());
    boolean lost = !job.files().missing().all().isEmpty();
    for (int task = 0; task < tasks; task++) {
      int head = chains.headOf(task);
      AgentId keeper = places[head] == null ? keepers.apply(task) : null;
      Room room = keeper == null ? null : rooms.get(keeper);
      if (room != null && room.taken < room.free && (lost || room.taken < share)) {
        places[head] = take(room);
      }
    }
    List<List<Integer>> homeless = new ArrayList<>();
    for (List<Integer> whole : TaskGroups.of(job.spec().graph(), chains, share)) {
      List<Integer> group = whole.stream().filter(task -> needsSlot(task, places)).toList();
      if (group.isEmpty()) {
        continue;
      }
      Room before = roomBefore(job.attempt(), group);
      if (before != null && before.taken < share) {
        group.forEach(task -> places[task] = take(before));
      } else {
        homeless.add(group);
      }
    }
    for (List<Integer> group : homeless) {
      Room together = leastLoaded(group.size());
      for (int task : group) {
        Room room = together == null ? leastLoaded(1) : together;
        if (room == null) {
          throw new IllegalStateException(
              "no free slot is left for a chain, although the slots were counted");
        }
        places[task] = take(room);
      }
    }
    for (int task = 0; task < tasks; task++) {
      if (places[task] == null) {
        places[task] = places[chains.headOf(task)];
      }
    }
    return Optional.of(List.of(places));
  }

  /** Returns whether the task is the head of a chain that has no place yet. */
  private boolean needsSlot(int task, Placement[] places) {
    return places[task] == null && chains.isHead(task);
  }

  /**
   * Keeps the placement of the tasks whose failover regions are still running, and counts their
   * slots as occupied.
   */
  private void stay(JobState job, Placement[] places) {
    List<Placement> running = job.status().hasLiveAttempt() ? List.of() : Slots.of(job);
    for (int task = 0; task < running.size(); task++) {
      Placement at = running.get(task);
      if (!at.equals(Placement.NOWHERE)) {
        places[task] = at;

        Room room = rooms.get(at.agent());
        if (room != null && chains.takesSlot(task, running)) {
          room.taken++;
        }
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

  /** Returns the least loaded agent that has this many free slots, or null if there is none. */
  private @Nullable Room leastLoaded(int slots) {
    Room best = null;
    for (Room room : rooms.values()) {
      if (room.taken + slots <= room.free && (best == null || room.taken < best.taken)) {
        best = room;
      }
    }
    return best;
  }

  private static Placement take(Room room) {
    room.taken++;
    return room.place;
  }
}

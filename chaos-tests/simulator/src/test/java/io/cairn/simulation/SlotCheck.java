package io.cairn.simulation;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks the coordinators' count of slots against the threads that the simulated agents run. */
final class SlotCheck {
  /** The jobs that were placed task by task, and may therefore have a chain on two agents. */
  private final Set<JobId> placedByTask = new HashSet<>();

  void observe(World world, ClusterState state) {
    boolean byChain = state.members().format() >= SinceLevel.CHAIN_SLOTS;
    Map<AgentId, Integer> slots = new TreeMap<>();
    Map<AgentId, Integer> tasks = new TreeMap<>();
    for (JobState job : state.jobs().values()) {
      if (!byChain) {
        placedByTask.add(job.id());
      }
      Graph graph = Graph.of(job.spec().graph());
      List<Placement> places = Slots.of(job);
      for (int task = 0; task < places.size(); task++) {
        Placement place = places.get(task);
        boolean chained =
            byChain && graph.isSink(task) && place.equals(places.get(graph.inputs(task).get(0)));
        Violation.unless(
            chained || !graph.isSink(task) || placedByTask.contains(job.id()),
            "the chain of task %d of %s is spread over two agents",
            task,
            job.id());
        if (!place.equals(Placement.NOWHERE)) {
          tasks.merge(place.agent(), 1, Integer::sum);
          slots.merge(place.agent(), chained ? 0 : 1, Integer::sum);
        }
      }
    }
    Map<AgentId, Integer> counted = Slots.used(state);
    Violation.unless(slots.equals(counted), "slots are miscounted: %s, not %s", counted, slots);
    slots.forEach(
        (agent, used) -> {
          int size = state.agent(agent).slots();
          Violation.unless(used <= size, "agent %s uses %d of %d slots", agent, used, size);
          if (tasks.get(agent) > size) {
            world.count("agent runs more tasks than it has slots");
          }
        });
  }
}

package io.cairn.agent.hosting;

import io.cairn.api.SinceLevel;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.Edge;
import io.cairn.protocol.v1.JobGraph;
import io.cairn.protocol.v1.OperatorNode;
import io.cairn.protocol.v1.Partitioning;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the slots that a deployment takes on one agent, by the same rule as the coordinators. From
 * format level {@value SinceLevel#CHAIN_SLOTS} on, an operator chain takes one slot. Below that
 * level, every task takes one. This class has no side effects.
 *
 * <p>The format level is the version of the data formats and rules that the cluster currently uses.
 */
final class DeploymentSlots {
  private DeploymentSlots() {}

  /** Returns how many of the agent's slots the job takes, including its tasks that already run. */
  static int on(String agentId, Deploy deploy) {
    JobGraph graph = deploy.getSpec().getGraph();
    Map<String, Integer> firstTasks = new HashMap<>();
    int tasks = 0;
    for (OperatorNode operator : graph.getOperatorsList()) {
      firstTasks.put(operator.getId(), tasks);
      tasks += operator.getParallelism();
    }
    int slots = 0;
    Map<Integer, Integer> shared = new HashMap<>();
    for (OperatorNode operator : graph.getOperatorsList()) {
      int own = 0;
      List<Edge> inputs =
          graph.getEdgesList().stream()
              .filter(edge -> edge.getTo().equals(operator.getId()))
              .toList();
      boolean chained = inputs.size() == 1 && allowsChaining(inputs.get(0));
      int first = firstTasks.getOrDefault(operator.getId(), 0);
      int upstream = chained ? firstTasks.getOrDefault(inputs.get(0).getFrom(), 0) : 0;
      for (int instance = 0; instance < operator.getParallelism(); instance++) {
        boolean sharesSlot = chained && isOn(agentId, deploy, upstream + instance);
        own += isOn(agentId, deploy, first + instance) && !sharesSlot ? 1 : 0;
      }
      if (operator.getSlotGroup() == 0) {
        slots += own;
      } else {
        shared.merge(operator.getSlotGroup(), own, Math::max); // A group takes at least so many.
      }
    }
    return slots + shared.values().stream().mapToInt(Integer::intValue).sum();
  }

  private static boolean allowsChaining(Edge edge) {
    return edge.getPartitioning() == Partitioning.PARTITIONING_FORWARD && !edge.getUnchained();
  }

  private static boolean isOn(String agentId, Deploy deploy, int task) {
    return task < deploy.getPlacesCount() && deploy.getPlaces(task).getAgentId().equals(agentId);
  }
}

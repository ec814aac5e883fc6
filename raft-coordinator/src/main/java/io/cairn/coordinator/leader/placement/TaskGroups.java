package io.cairn.coordinator.leader.placement;

import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import io.cairn.coordinator.state.graph.OperatorNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the groups of tasks that are best placed on the same agent. If an operator's only input is
 * a forward edge, each of its tasks is grouped with its upstream task, so that the records between
 * them need not cross the network. All tasks of a small failover region form one group. The region
 * then runs on a single agent, and is not affected by the loss of any other agent. This class has
 * no side effects.
 */
final class TaskGroups {
  private TaskGroups() {}

  /**
   * Divides all tasks into groups. Each group is a list of task numbers in ascending order. A
   * failover region becomes one group if it needs at most {@code share} slots.
   */
  static List<List<Integer>> of(JobGraph graph, OperatorChains chains, int share) {
    FailoverRegions regions = new FailoverRegions(graph);
    Map<Integer, List<Integer>> whole = new TreeMap<>();
    Map<Integer, Integer> slots = new TreeMap<>();
    for (int task = 0; task < graph.taskCount(); task++) {
      whole.computeIfAbsent(regions.of(task), region -> new ArrayList<>()).add(task);
      slots.merge(regions.of(task), chains.isHead(task) ? 1 : 0, Integer::sum);
    }
    List<List<Integer>> groups = new ArrayList<>();
    for (List<Integer> chain : of(graph)) {
      List<Integer> region = whole.get(regions.of(chain.get(0)));
      if (region == null || slots.getOrDefault(regions.of(chain.get(0)), 0) > share) {
        groups.add(chain);
      } else if (region.get(0).equals(chain.get(0))) {
        groups.add(region);
      }
    }
    return groups;
  }

  /**
   * Divides all tasks into groups. A task joins the group of its upstream task if its only input is
   * a forward edge.
   */
  static List<List<Integer>> of(JobGraph graph) {
    List<List<Integer>> groups = new ArrayList<>();
    List<List<Integer>> groupOf = new ArrayList<>();
    for (OperatorNode operator : graph.operators()) {
      int feeder = feeder(graph, operator.id());
      for (int instance = 0; instance < operator.parallelism(); instance++) {
        int from = feeder + instance;
        List<Integer> group = new ArrayList<>();
        // An operator that is listed before its upstream operator starts its own group.
        if (feeder >= 0 && from < groupOf.size()) {
          group = groupOf.get(from);
        } else {
          groups.add(group);
        }
        group.add(groupOf.size());
        groupOf.add(group);
      }
    }
    return groups;
  }

  /**
   * Returns the number of the upstream operator's first task, if the given operator's only input is
   * a forward edge. Otherwise it returns -1.
   */
  private static int feeder(JobGraph graph, String operator) {
    Edge only = null;
    for (Edge edge : graph.edges()) {
      if (edge.to().equals(operator)) {
        if (only != null) {
          return -1;
        }
        only = edge;
      }
    }
    return only == null || only.partitioning() != Edge.Partitioning.FORWARD
        ? -1
        : graph.firstTask(only.from());
  }
}

package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.graph.Edge;
import io.cairn.coordinator.checkpoint.graph.FailoverRegions;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorChains;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which tasks belong on one agent: there an operator shares the thread of the one that feeds it,
 * instance by instance, if that is its only input. And a part of the job that exchanges records
 * with no other, if it is small enough: the loss of another agent does not concern it. Pure.
 */
final class TaskGroups {
  private TaskGroups() {}

  /** All tasks, each in one group, ascending within it; {@code share}: the most in one part. */
  static List<List<Integer>> of(JobGraph graph, OperatorChains chains, int share) {
    FailoverRegions parts = new FailoverRegions(graph);
    Map<Integer, List<Integer>> whole = new TreeMap<>();
    Map<Integer, Integer> slots = new TreeMap<>();
    for (int task = 0; task < graph.taskCount(); task++) {
      whole.computeIfAbsent(parts.of(task), part -> new ArrayList<>()).add(task);
      slots.merge(parts.of(task), chains.isHead(task) ? 1 : 0, Integer::sum);
    }
    List<List<Integer>> groups = new ArrayList<>();
    for (List<Integer> chain : of(graph)) {
      List<Integer> part = whole.get(parts.of(chain.get(0)));
      if (part == null || slots.getOrDefault(parts.of(chain.get(0)), 0) > share) {
        groups.add(chain);
      } else if (part.get(0).equals(chain.get(0))) {
        groups.add(part);
      }
    }
    return groups;
  }

  /** Those that can share a thread. */
  static List<List<Integer>> of(JobGraph graph) {
    List<List<Integer>> groups = new ArrayList<>();
    List<List<Integer>> groupOf = new ArrayList<>();
    for (OperatorNode operator : graph.operators()) {
      int feeder = feeder(graph, operator.id());
      for (int instance = 0; instance < operator.parallelism(); instance++) {
        int from = feeder + instance;
        List<Integer> group = new ArrayList<>();
        // One that stands behind its reader in the list keeps a group of its own.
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

  /** The first task of the only operator that it reads, instance by instance; -1: there is none. */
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

package io.cairn.coordinator.checkpoint.graph;

import java.util.List;

/**
 * The parts of a job: tasks that exchange records, directly or through others. What happens in one
 * does not concern the others, but that all take part in the same checkpoints. A part has the
 * number of its lowest task.
 */
public final class FailoverRegions {
  /** The first task of each operator. */
  private final int[] first;

  /** The first task of the lowest operator that it is connected with. */
  private final int[] lowest;

  /** Whether an edge between them is more than instance by instance: then all of them are one. */
  private final boolean[] whole;

  /** Looks at operators and edges only: no walk over tasks. */
  public FailoverRegions(JobGraph graph) {
    List<OperatorNode> operators = graph.operators();
    int count = operators.size();
    first = new int[count];
    lowest = new int[count];
    whole = new boolean[count];
    int[] group = new int[count];
    for (int i = 0, task = 0; i < count; task += operators.get(i).parallelism(), i++) {
      first[i] = task;
      group[i] = i;
    }
    for (Edge edge : graph.edges()) {
      int from = group[indexOf(operators, edge.from())];
      int to = group[indexOf(operators, edge.to())];
      for (int i = 0; i < count; i++) {
        group[i] = group[i] == Math.max(from, to) ? Math.min(from, to) : group[i];
      }
    }
    for (Edge edge : graph.edges()) {
      if (edge.partitioning() != Edge.Partitioning.FORWARD) {
        whole[group[indexOf(operators, edge.from())]] = true;
      }
    }
    for (int i = 0; i < count; i++) {
      lowest[i] = first[group[i]];
      whole[i] = whole[group[i]];
    }
  }

  private static int indexOf(List<OperatorNode> operators, String id) {
    int index = 0;
    while (!operators.get(index).id().equals(id)) {
      index++;
    }
    return index;
  }

  /** The part of a task that the graph has. */
  public int of(int task) {
    int operator = first.length - 1;
    while (first[operator] > task) {
      operator--;
    }
    return whole[operator] ? lowest[operator] : lowest[operator] + task - first[operator];
  }
}

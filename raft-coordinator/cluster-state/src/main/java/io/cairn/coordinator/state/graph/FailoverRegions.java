package io.cairn.coordinator.state.graph;

import java.util.Arrays;
import java.util.List;

/**
 * The failover regions of a job. A region is a set of tasks that exchange records, directly or
 * through other tasks. A failure in one region does not affect the others, although all regions
 * take part in the same checkpoints. A region is identified by the lowest task number in it.
 *
 * <p>A task that {@linkplain JobGraph#hasOutlivingTask outlives the others} is a region of its own
 * if the others form several regions. Its edges then connect nothing.
 */
public final class FailoverRegions {
  /** The first task of each operator. */
  private final int[] first;

  /**
   * For each operator, the lowest task number in its group. An operator's group consists of the
   * operator itself and all operators that are connected to it, directly or indirectly.
   */
  private final int[] lowest;

  /**
   * For each operator, whether its group of connected operators contains an edge that is not a
   * forward edge. If so, all tasks of the group form one region.
   */
  private final boolean[] whole;

  /** Computes the regions from the operators and edges, without iterating over tasks. */
  public FailoverRegions(JobGraph graph) {
    List<OperatorNode> operators = graph.operators();
    int count = operators.size();
    first = new int[count];
    lowest = new int[count];
    whole = new boolean[count];
    String outliving = graph.hasOutlivingTask() ? operators.get(0).id() : "";
    divide(operators, graph.edges().stream().filter(e -> !e.from().equals(outliving)).toList());
    if (!outliving.isEmpty() && hasOneOtherRegion(graph.taskCount())) {
      divide(operators, graph.edges());
    }
  }

  private boolean hasOneOtherRegion(int tasks) {
    for (int operator = 1; operator < first.length; operator++) {
      int end = operator + 1 < first.length ? first[operator + 1] : tasks;
      if (of(end - 1) != 1) {
        return false;
      }
    }
    return true;
  }

  private void divide(List<OperatorNode> operators, List<Edge> edges) {
    int count = operators.size();
    Arrays.fill(whole, false);
    int[] group = new int[count];
    for (int i = 0, task = 0; i < count; task += operators.get(i).parallelism(), i++) {
      first[i] = task;
      group[i] = i;
    }
    for (Edge edge : edges) {
      int from = group[indexOf(operators, edge.from())];
      int to = group[indexOf(operators, edge.to())];
      for (int i = 0; i < count; i++) {
        group[i] = group[i] == Math.max(from, to) ? Math.min(from, to) : group[i];
      }
    }
    for (Edge edge : edges) {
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

  /** Returns the region of a task, which must exist in the graph. */
  public int of(int task) {
    int operator = first.length - 1;
    while (first[operator] > task) {
      operator--;
    }
    return whole[operator] ? lowest[operator] : lowest[operator] + task - first[operator];
  }
}

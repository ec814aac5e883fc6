package io.cairn.coordinator.state.graph;

import io.cairn.api.SinceLevel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The operator chains of a job's graph. The tasks of a chain share one thread and one slot.
 *
 * <p>An operator is chained to its upstream operator if its only input is a forward edge that is
 * not marked as {@link Edge#unchained}. Task i of the operator then belongs to the same chain as
 * task i of the upstream operator. The agents, which run the tasks, use the same rule to decide
 * which tasks share a thread. This class is immutable.
 *
 * <p>In a graph without such chains, the tasks that {@linkplain SharedSlots share a slot} count as
 * one chain, although each has a thread of its own.
 *
 * <p>How slots are counted depends on the format level. The format level is the version of the
 * stored formats that the whole cluster has agreed to use.
 */
public final class OperatorChains {

  static final int NONE = -1;

  /** For each task, the upstream task that it is chained to, or {@link #NONE}. */
  private final int[] upstream;

  /** Whether {@link #upstream} also links the tasks that only share a slot. */
  private final boolean sharesSlots;

  private OperatorChains(int[] upstream, boolean sharesSlots) {
    this.upstream = upstream;
    this.sharesSlots = sharesSlots;
  }

  /**
   * Returns the chains as a cluster of this format level counts them. Below {@link
   * SinceLevel#CHAIN_SLOTS}, every task is a chain of its own.
   */
  public static OperatorChains of(JobGraph graph, int formatLevel) {
    OperatorChains threads = threads(graph, formatLevel);
    if (graph.operators().stream().allMatch(operator -> operator.slotGroup() == 0)
        || threads.count() < graph.taskCount()) {
      return threads;
    }
    SharedSlots.link(graph, threads.upstream);
    return new OperatorChains(threads.upstream, true);
  }

  /** Returns the chains whose tasks share a thread, whatever slots they share. */
  public static OperatorChains threads(JobGraph graph, int formatLevel) {
    int[] upstream = new int[graph.taskCount()];
    Arrays.fill(upstream, NONE);
    if (formatLevel < SinceLevel.CHAIN_SLOTS) {
      return new OperatorChains(upstream, false);
    }
    Map<String, Integer> inputs = new HashMap<>();
    graph.edges().forEach(edge -> inputs.merge(edge.to(), 1, Integer::sum));
    for (Edge edge : graph.edges()) {
      if (edge.partitioning() == Edge.Partitioning.FORWARD
          && !edge.unchained()
          && inputs.getOrDefault(edge.to(), 0) == 1) {
        int from = graph.firstTask(edge.from());
        int to = graph.firstTask(edge.to());
        int parallelism = graph.operatorOf(to).parallelism();
        for (int instance = 0; instance < parallelism; instance++) {
          upstream[to + instance] = from + instance;
        }
      }
    }
    return new OperatorChains(upstream, false);
  }

  /** Returns the number of chains, which is the number of slots that the job needs. */
  public int count() {
    int count = 0;
    for (int task = 0; task < upstream.length; task++) {
      count += isHead(task) ? 1 : 0;
    }
    return count;
  }

  /** Returns whether the task is the first of its chain. */
  public boolean isHead(int task) {
    return upstream[task] == NONE;
  }

  /** Returns the first task of the chain that this task belongs to. */
  public int headOf(int task) {
    int head = task;
    while (!isHead(head)) {
      head = upstream[head];
    }
    return head;
  }

  /**
   * Returns whether the task takes a slot of its own. That is the case unless it is chained to a
   * task on the same agent. A chain that was placed before the cluster reached {@link
   * SinceLevel#CHAIN_SLOTS} may be spread over several agents. Each piece of such a chain takes a
   * slot.
   *
   * @param places where each task of the graph runs, in task order
   */
  public boolean takesSlot(int task, List<?> places) {
    for (int other = upstream[task]; other != NONE; other = sharesSlots ? upstream[other] : NONE) {
      if (places.get(other).equals(places.get(task))) {
        return false;
      }
    }
    return true;
  }
}

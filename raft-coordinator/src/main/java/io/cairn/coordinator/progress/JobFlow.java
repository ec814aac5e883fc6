package io.cairn.coordinator.progress;

import io.cairn.coordinator.checkpoint.graph.Edge;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the tasks of each operator do together, and how many records flow between operators. Pure.
 *
 * @param operators those of which a task was heard, in graph order
 * @param edges in graph order
 */
public record JobFlow(List<OperatorPace> operators, List<EdgePace> edges) {
  /** So many bars show at a glance whether the work is shared out evenly. */
  static final int MOST_BARS = 16;

  /**
   * An operator. The percentages are parts of a task's time.
   *
   * @param busyPercent of its busiest task, as that one determines how fast the others are
   * @param blockedPercent of the task that waits longest for its receivers
   * @param queuePercent of the buffers that may wait for its tasks, so many do
   * @param busy the same as {@code busyPercent} for each task, in their order; where there are more
   *     than {@link #MOST_BARS}, the busiest of each run of neighbours
   * @param timeMillis the least time of its streams, since 1970; null where they have none
   */
  public record OperatorPace(
      String id,
      double readPerSecond,
      double emittedPerSecond,
      int busyPercent,
      int blockedPercent,
      int queuePercent,
      List<Integer> busy,
      @Nullable Long timeMillis) {}

  /**
   * What flows from one operator to another.
   *
   * @param recordsPerSecond null where it does not follow from what operators read and emit
   */
  public record EdgePace(String from, String to, @Nullable Double recordsPerSecond) {}

  /** Of what was heard of the tasks. */
  public static JobFlow of(JobProgress job) {
    Map<String, OperatorPace> paces = new HashMap<>();
    List<OperatorPace> operators = new ArrayList<>();
    int first = 0;
    for (OperatorNode node : job.graph().operators()) {
      var tasks = job.tasks().subMap(first, first + node.parallelism());
      if (!tasks.isEmpty()) {
        OperatorPace pace = paceOf(node, first, tasks);
        paces.put(node.id(), pace);
        operators.add(pace);
      }
      first += node.parallelism();
    }
    return new JobFlow(operators, edges(job.graph(), paces));
  }

  private static OperatorPace paceOf(OperatorNode node, int first, Map<Integer, TaskPace> tasks) {
    double read = 0;
    double emitted = 0;
    int busiest = 0;
    int blocked = 0;
    int queued = 0;
    Long time = null;
    int bars = Math.min(MOST_BARS, node.parallelism());
    int[] busy = new int[bars];
    for (Map.Entry<Integer, TaskPace> each : tasks.entrySet()) {
      TaskPace.Lately lately = each.getValue().lately();
      TaskCounters now = each.getValue().now();
      read += lately.readPerSecond();
      emitted += lately.emittedPerSecond();
      busiest = Math.max(busiest, lately.busyPercent());
      blocked = Math.max(blocked, lately.blockedPercent());
      queued += now.queuePercent();
      int bar = (int) ((long) (each.getKey() - first) * bars / node.parallelism());
      busy[bar] = Math.max(busy[bar], lately.busyPercent());
      if (now.time() != null && now.time().isTime()) {
        time = time == null ? now.time().millis() : Math.min(time, now.time().millis());
      }
    }
    List<Integer> shown = new ArrayList<>();
    for (int percent : busy) {
      shown.add(percent);
    }
    return new OperatorPace(
        node.id(),
        TaskPace.rounded(read),
        TaskPace.rounded(emitted),
        busiest,
        blocked,
        queued / tasks.size(),
        shown,
        time);
  }

  /**
   * Agents count what a task reads and emits, and not by which edge. What comes by the only unknown
   * edge into an operator is the rest of what it reads; where nothing else is known, the only edge
   * out of one has all that it emits.
   */
  private static List<EdgePace> edges(JobGraph graph, Map<String, OperatorPace> paces) {
    Map<Edge, Double> known = new HashMap<>();
    boolean more = true;
    while (more) {
      more = false;
      for (Edge edge : graph.edges()) {
        Double rate = known.containsKey(edge) ? null : rateOf(edge, graph, paces, known);
        if (rate != null) {
          known.put(edge, TaskPace.rounded(rate));
          more = true;
        }
      }
    }
    return graph.edges().stream()
        .map(edge -> new EdgePace(edge.from(), edge.to(), known.get(edge)))
        .toList();
  }

  private static @Nullable Double rateOf(
      Edge edge, JobGraph graph, Map<String, OperatorPace> paces, Map<Edge, Double> known) {
    OperatorPace to = paces.get(edge.to());
    OperatorPace from = paces.get(edge.from());
    double others = 0;
    boolean last = to != null;
    boolean only = from != null;
    for (Edge other : graph.edges()) {
      if (!other.equals(edge)) {
        last &= !other.to().equals(edge.to()) || known.containsKey(other);
        only &= !other.from().equals(edge.from());
        others += other.to().equals(edge.to()) ? known.getOrDefault(other, 0.0) : 0;
      }
    }
    if (last && to != null) {
      return Math.max(0, to.readPerSecond() - others);
    }
    return only && from != null ? from.emittedPerSecond() : null;
  }
}

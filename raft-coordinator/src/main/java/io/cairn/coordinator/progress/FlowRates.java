package io.cairn.coordinator.progress;

import io.cairn.admin.answer.JobFlow;
import io.cairn.admin.answer.JobFlow.EdgePace;
import io.cairn.admin.answer.JobFlow.Endpoint;
import io.cairn.admin.answer.JobFlow.OperatorPace;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes the throughput and load of each operator of a job, and the rate of records on each edge.
 * This class has no side effects.
 */
public final class FlowRates {
  private FlowRates() {}

  /**
   * The maximum number of bars in the dashboard's chart of an operator's load. Each bar stands for
   * one task or a group of tasks. Sixteen bars are enough to show data skew.
   */
  static final int MAX_BARS = 16;

  /** Computes the flow from the latest reports of the job's tasks. */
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
    int bars = Math.min(MAX_BARS, node.parallelism());
    int[] busy = new int[bars];
    for (Map.Entry<Integer, TaskPace> each : tasks.entrySet()) {
      TaskPace.Recent recent = each.getValue().recent();
      TaskCounters now = each.getValue().now();
      read += recent.readPerSecond();
      emitted += recent.emittedPerSecond();
      busiest = Math.max(busiest, recent.busyPercent());
      blocked = Math.max(blocked, recent.blockedPercent());
      queued += now.queuePercent();
      int bar = (int) ((long) (each.getKey() - first) * bars / node.parallelism());
      busy[bar] = Math.max(busy[bar], recent.busyPercent());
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
        time,
        endpoints(tasks.values()));
  }

  /** Adds up the counts. Each task of an operator lists its sources and sinks in the same order. */
  private static List<Endpoint> endpoints(Collection<TaskPace> tasks) {
    List<Endpoint> sums = new ArrayList<>();
    for (TaskPace task : tasks) {
      List<Endpoint> own = task.now().health().endpoints();
      for (int i = 0; i < own.size(); i++) {
        Endpoint one = own.get(i);
        if (i == sums.size()) {
          sums.add(one);
        } else {
          sums.set(i, new Endpoint(one.name(), one.sink(), sums.get(i).records() + one.records()));
        }
      }
    }
    return sums;
  }

  /**
   * Derives the rate of each edge, because agents count records per task and not per edge.
   *
   * <p>Two rules are applied until they yield nothing new. If the rates of all other edges into an
   * operator are known, the remaining edge carries the rest of that operator's input. Otherwise, if
   * an operator has only one outgoing edge, that edge carries the operator's whole output.
   */
  private static List<EdgePace> edges(JobGraph graph, Map<String, OperatorPace> paces) {
    Map<Edge, Double> known = new HashMap<>();
    if (ControlOperator.isIn(graph)) {
      String control = graph.operators().get(0).id();
      graph.edges().stream()
          .filter(edge -> edge.from().equals(control))
          .forEach(edge -> known.put(edge, 0.0));
    }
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

package io.cairn.coordinator.scaling;

import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobLoad;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * How many fully busy tasks each operator of a job needs for its load. The method is that of DS2
 * (Kalavri et al., "Three steps is all you need", OSDI 2018): the rate that the sources should have
 * is passed down the graph, so that one step sizes all operators. The busiest task stands for its
 * operator, because it limits the job. This class is immutable.
 */
final class Demand {
  /** A thread that is busy for this share of its time limits the job. */
  static final double SATURATED = 0.9;

  /** A thread that works in bursts causes backpressure at a lower share. */
  private static final double SATURATED_IN_BURSTS = 0.5;

  /** A lag grows if the input arrives this much faster than it is read. */
  private static final double GROWS = 1.05;

  private final JobGraph graph;
  private final JobLoad load;
  private final double[] tasks;

  Demand(JobGraph graph, JobLoad load) {
    this.graph = graph;
    this.load = load;
    this.tasks = new double[graph.operators().size()];
    Map<String, Double> factors = new HashMap<>();
    for (int i = 0; i < tasks.length; i++) {
      OperatorNode operator = graph.operators().get(i);
      // Without a saturated thread, more tasks would not make the sources read faster.
      double factor = isSaturated() ? factor(operator.id(), factors) : 1;
      tasks[i] = operator.parallelism() * busy(i) * factor;
    }
  }

  /** Returns the demand of the operator at this place in the graph. */
  double of(int operator) {
    return tasks[operator];
  }

  /** Returns the share of time in which the operator's tasks would have to be busy. */
  double utilization(int operator) {
    return tasks[operator] / graph.operators().get(operator).parallelism();
  }

  /** Returns whether an operator needs more tasks than it has. */
  boolean isTooHigh() {
    return utilization(bottleneck()) > SATURATED;
  }

  /** Returns whether the job's own threads limit its speed. */
  boolean isSaturated() {
    double most = IntStream.range(0, tasks.length).mapToDouble(this::busy).max().orElse(0);
    return most >= (load.backpressured() ? SATURATED_IN_BURSTS : SATURATED);
  }

  /** Returns whether any source has reported its lag. */
  boolean knowsLag() {
    return load.operators().stream().anyMatch(each -> each.pressure() > 0);
  }

  /** Returns whether input waits, for whatever reason. The job must not shrink then. */
  boolean isBehind() {
    return isSaturated()
        || load.backpressured()
        || load.operators().stream().anyMatch(each -> each.pressure() > GROWS * JobLoad.WHOLE);
  }

  /** Returns the place of the most utilized operator. In a chain, it is the one with most work. */
  int bottleneck() {
    return IntStream.range(0, tasks.length)
        .boxed()
        .max(
            Comparator.<Integer>comparingLong(i -> Math.round(utilization(i) * JobLoad.WHOLE))
                .thenComparingInt(i -> load.operators().get(i).own()))
        .orElseThrow();
  }

  private double busy(int operator) {
    return (double) load.operators().get(operator).busiest() / JobLoad.WHOLE;
  }

  /** Returns how many times as many records an operator should get as it does. */
  private double factor(String id, Map<String, Double> known) {
    Double found = known.get(id);
    if (found != null) {
      return found;
    }
    double now = 0;
    double needed = 0;
    for (Edge edge : graph.edges()) {
      if (edge.to().equals(id)) {
        long rate = loadOf(edge.from()).outputRate();
        now += rate;
        needed += rate * factor(edge.from(), known);
      }
    }
    int pressure = loadOf(id).pressure();
    double factor = pressure > 0 ? (double) pressure / JobLoad.WHOLE : now > 0 ? needed / now : 1;
    known.put(id, factor);
    return factor;
  }

  private JobLoad.OfOperator loadOf(String id) {
    return load.operators().get(graph.operators().indexOf(graph.operator(id)));
  }
}

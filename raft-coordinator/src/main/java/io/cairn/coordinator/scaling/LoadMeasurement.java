package io.cairn.coordinator.scaling;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.progress.ControlOperator;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Computes a job's load from two reports of each of its tasks. This class has no side effects. */
final class LoadMeasurement {
  /** A task that is blocked for this share of its time is under backpressure. */
  private static final double BACKPRESSURE = 0.2;

  /**
   * A lag should be worked off within this many measurements, which is half an hour by default. A
   * shorter time would make the job larger than its load needs, and it would have to shrink again.
   */
  private static final int CATCH_UP_MEASUREMENTS = 60;

  /** A higher pressure means that the source has hardly read at all, and says little. */
  private static final double MAX_PRESSURE = 8;

  /**
   * A source may wait for input inside its own code, and then looks busy. So a source that keeps up
   * never counts as saturated.
   */
  private static final double MOST_OF_WAITING_SOURCE = 0.85;

  /** A source keeps up if its lag is less than this share of what it reads in a measurement. */
  private static final double SMALL_LAG = 0.1;

  private final JobGraph graph;
  private final List<TaskCounters> before;
  private final List<TaskCounters> after;
  private final OperatorChains chains;

  /** The busy share of each thread, at the number of its first task. */
  private final double[] threads;

  private LoadMeasurement(JobGraph graph, List<TaskCounters> before, List<TaskCounters> after) {
    this.graph = graph;
    this.before = before;
    this.after = after;
    this.chains = OperatorChains.threads(graph, SinceLevel.CHAIN_SLOTS);
    this.threads = new double[graph.taskCount()];
  }

  /** Returns the load between two reports. Each list has the counters of all tasks, in order. */
  static JobLoad between(JobGraph graph, List<TaskCounters> before, List<TaskCounters> after) {
    return new LoadMeasurement(graph, before, after).measure();
  }

  private JobLoad measure() {
    boolean backpressured = false;
    for (int task = 0; task < threads.length; task++) {
      threads[chains.headOf(task)] += perMilli(task, TaskCounters::busyMillis);
      backpressured |= perMilli(task, TaskCounters::blockedMillis) >= BACKPRESSURE;
    }
    List<JobLoad.OfOperator> operators = new ArrayList<>();
    long input = 0;
    for (OperatorNode operator : graph.operators()) {
      JobLoad.OfOperator load = of(operator);
      operators.add(load);
      if (ControlOperator.isHostedSource(graph, operator)) {
        input += rate(operator, TaskCounters::read);
      } else if (operator.kind() == OperatorNode.Kind.SOURCE) {
        input += load.outputRate();
      }
    }
    return new JobLoad(operators, input, backpressured);
  }

  private JobLoad.OfOperator of(OperatorNode operator) {
    int first = graph.firstTask(operator.id());
    int instance = 0;
    double sum = 0;
    for (int i = 0; i < operator.parallelism(); i++) {
      sum += thread(first + i);
      instance = thread(first + i) > thread(first + instance) ? i : instance;
    }
    return new JobLoad.OfOperator(
        share(thread(first + instance)),
        instance,
        share(perMilli(first + instance, TaskCounters::busyMillis)),
        share(sum / operator.parallelism()),
        rate(operator, TaskCounters::emitted),
        pressure(first, operator.parallelism()));
  }

  private double thread(int task) {
    int head = chains.headOf(task);
    double busy = Math.min(1, threads[head]);
    if (!mayWaitForInput(head)) {
      return busy;
    }
    double others = busy - perMilli(head, TaskCounters::busyMillis);
    boolean idle = perMilli(head, TaskCounters::emitted) + perMilli(head, TaskCounters::read) == 0;
    return idle ? Math.max(0, others) : Math.min(busy, Math.max(others, MOST_OF_WAITING_SOURCE));
  }

  private boolean mayWaitForInput(int task) {
    TaskCounters.Input then = before.get(task).input();
    TaskCounters.Input now = after.get(task).input();
    if (then == null || now == null) {
      return graph.isSource(task) && perMilli(task, TaskCounters::emitted) == 0;
    }
    return now.left() <= SMALL_LAG * (now.read() - then.read());
  }

  private int pressure(int first, int parallelism) {
    double read = 0;
    double needed = 0;
    for (int task = first; task < first + parallelism; task++) {
      TaskCounters.Input then = before.get(task).input();
      TaskCounters.Input now = after.get(task).input();
      if (then != null && now != null) {
        double arrived = (double) now.read() - then.read() + now.left() - then.left();
        read += now.read() - then.read();
        needed += arrived + (double) now.left() / CATCH_UP_MEASUREMENTS;
      }
    }
    return read <= 0 ? 0 : Math.max(1, share(Math.min(MAX_PRESSURE, needed / read)));
  }

  private long rate(OperatorNode operator, ToLongFunction<TaskCounters> counter) {
    int first = graph.firstTask(operator.id());
    double sum = 0;
    for (int task = first; task < first + operator.parallelism(); task++) {
      sum += perMilli(task, counter);
    }
    return Math.round(sum * 1_000_000);
  }

  /** Returns how much a counter of a task has grown in each millisecond. */
  private double perMilli(int task, ToLongFunction<TaskCounters> counter) {
    long grown = counter.applyAsLong(after.get(task)) - counter.applyAsLong(before.get(task));
    long millis = after.get(task).allMillis() - before.get(task).allMillis();
    return (double) Math.max(0, grown) / Math.max(1, millis);
  }

  private static int share(double value) {
    return (int) Math.round(value * JobLoad.WHOLE);
  }
}

package io.cairn.coordinator.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.answer.JobFlow;
import io.cairn.coordinator.progress.TaskCounters.Time;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.Edge.Partitioning;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.graph.OperatorNode.Kind;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ControlOperatorTest {
  private static final JobGraph GRAPH =
      new JobGraph(
          List.of(
              OperatorNode.of("flink-control", Kind.SOURCE, 1),
              OperatorNode.of("orders", Kind.TRANSFORM, 2),
              OperatorNode.of("sums", Kind.SINK, 1)),
          List.of(
              new Edge("flink-control", "orders", Partitioning.REBALANCE),
              new Edge("flink-control", "sums", Partitioning.REBALANCE),
              new Edge("orders", "sums", Partitioning.REBALANCE)),
          128);
  private static final int CONTROL = 0;
  private static final int ORDERS = 1;
  private static final int SUMS = 3;

  private final TreeMap<Integer, TaskPace> tasks = new TreeMap<>();
  private final JobProgress job = new JobProgress(GRAPH, tasks);

  /** Reports one second of a task. */
  private void ran(int task, long read, long emitted, int busyPercent, Time time) {
    long busy = 10L * busyPercent;
    tasks.put(
        task,
        TaskPace.between(
            counters(0, 0, 0, 0, time), counters(read, emitted, busy, 1_000 - busy, time)));
  }

  private static TaskCounters counters(long read, long emitted, long busy, long idle, Time time) {
    return new TaskCounters(
        1, read, emitted, busy, 0, idle, TaskCounters.Still.NOT, null, time, 0, TaskHealth.NONE);
  }

  @Test
  void theRatesAreThoseOfTheRecordsAndNotOfTheControlMessages() {
    ran(CONTROL, 0, 3, 0, null);
    ran(ORDERS, 600, 60, 95, null);
    ran(ORDERS + 1, 400, 40, 10, null);
    ran(SUMS, 100, 0, 10, null);
    assertEquals(1_000, job.recordsPerSecond().orElseThrow());
    assertEquals(new JobFlow.EdgePace("orders", "sums", 100.0), FlowRates.of(job).edges().get(2));
    assertEquals("orders/0 is busy 95 % at 600 records/s", ProgressText.of(job));
  }

  @Test
  void aSourceWithoutAWatermarkIsNamedAsTheOneThatHoldsTheJobBack() {
    ran(ORDERS, 10, 10, 1, new Time(5_000, -1, ""));
    ran(ORDERS + 1, 0, 0, 0, null);
    ran(SUMS, 10, 0, 1, new Time(Time.UNKNOWN, ORDERS + 1, ""));
    assertEquals(
        "it has not begun; held by orders/1, which has read no record yet",
        WatermarkText.of(job, 6_000));
  }

  @Test
  void theOldWatermarkOfAnIdleSourceIsNotThatOfTheJob() {
    ran(ORDERS, 10, 10, 1, new Time(5_000, -1, ""));
    ran(ORDERS + 1, 0, 0, 0, new Time(1_000, -1, ""));
    ran(SUMS, 10, 0, 1, new Time(5_000, ORDERS, ""));
    assertEquals(5_000, WatermarkText.millis(job).orElseThrow());
  }
}

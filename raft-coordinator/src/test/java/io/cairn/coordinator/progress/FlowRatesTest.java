package io.cairn.coordinator.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.answer.JobFlow;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.Edge.Partitioning;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.graph.OperatorNode.Kind;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What flows in a graph that parts and meets again: in → (fast, slow) → out. */
class FlowRatesTest {
  private static final int SLOW_TASKS = 40;
  private static final JobGraph GRAPH =
      new JobGraph(
          List.of(
              OperatorNode.of("in", Kind.SOURCE, 1),
              OperatorNode.of("fast", Kind.TRANSFORM, 1),
              OperatorNode.of("slow", Kind.TRANSFORM, SLOW_TASKS),
              OperatorNode.of("out", Kind.SINK, 1)),
          List.of(
              new Edge("in", "fast", Partitioning.HASH),
              new Edge("in", "slow", Partitioning.HASH),
              new Edge("fast", "out", Partitioning.HASH),
              new Edge("slow", "out", Partitioning.HASH)),
          64);
  private static final int FAST = 1;
  private static final int SLOW = 2;
  private static final int OUT = SLOW + SLOW_TASKS;

  private final TreeMap<Integer, TaskPace> tasks = new TreeMap<>();

  /** Over ten seconds. */
  private void ran(int task, int read, int emitted, int busyPercent, int queuePercent) {
    long busy = 100L * busyPercent;
    TaskCounters before = counters(0, 0, 0, 0, 0);
    tasks.put(
        task,
        TaskPace.between(
            before, counters(10L * read, 10L * emitted, busy, 10_000 - busy, queuePercent)));
  }

  private static TaskCounters counters(long read, long emitted, long busy, long idle, int queue) {
    return new TaskCounters(
        1,
        read,
        emitted,
        busy,
        0,
        idle,
        TaskCounters.Still.NOT,
        null,
        null,
        queue,
        TaskHealth.NONE);
  }

  private JobFlow flow() {
    return FlowRates.of(new JobProgress(GRAPH, tasks));
  }

  @Test
  void whatNobodyCountsFollowsFromWhatIsReadAndEmitted() {
    ran(0, 0, 500, 10, 0);
    ran(FAST, 400, 400, 20, 0);
    ran(SLOW, 60, 30, 90, 80);
    ran(OUT, 430, 0, 5, 0);
    assertEquals(
        List.of(
            new JobFlow.EdgePace("in", "fast", 400.0),
            new JobFlow.EdgePace("in", "slow", 60.0),
            new JobFlow.EdgePace("fast", "out", 400.0),
            new JobFlow.EdgePace("slow", "out", 30.0)),
        flow().edges());
  }

  @Test
  void whatDoesNotFollowIsNotSaid() {
    ran(0, 0, 500, 10, 0);
    assertEquals(
        List.of(
            new JobFlow.EdgePace("in", "fast", null),
            new JobFlow.EdgePace("in", "slow", null),
            new JobFlow.EdgePace("fast", "out", null),
            new JobFlow.EdgePace("slow", "out", null)),
        flow().edges());
    assertEquals(1, flow().operators().size(), "those of which nothing was heard are left out");
  }

  @Test
  void theBusiestTaskOfManyStaysVisible() {
    for (int i = 0; i < SLOW_TASKS; i++) {
      ran(SLOW + i, 1, 1, i == 17 ? 97 : 3, i < 20 ? 100 : 0);
    }
    JobFlow.OperatorPace slow = flow().operators().get(0);
    assertEquals(FlowRates.MAX_BARS, slow.busy().size());
    assertEquals(97, slow.busy().get(17 * FlowRates.MAX_BARS / SLOW_TASKS));
    assertEquals(1, slow.busy().stream().filter(percent -> percent == 97).count());
    assertEquals(97, slow.busyPercent());
    assertEquals(50, slow.queuePercent());
    assertEquals(SLOW_TASKS, slow.readPerSecond());
  }
}

package io.cairn.coordinator.state.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the slots and failover regions of jobs that have the shape of a Flink job. */
final class SharedSlotsTest {
  private static final int LEVEL = RuleLevel.OPERATOR_TRAITS;

  /** Returns a control task and a row of operators, all in one slot group. */
  private static JobGraph job(Edge.Partitioning between, int... parallelisms) {
    List<OperatorNode> operators = new ArrayList<>();
    List<Edge> edges = new ArrayList<>();
    operators.add(
        new OperatorNode(
            "control", OperatorNode.Kind.SOURCE, 1, true, 0, 1, true, true, "", false));
    for (int i = 0; i < parallelisms.length; i++) {
      operators.add(
          new OperatorNode(
              "o" + i,
              OperatorNode.Kind.TRANSFORM,
              parallelisms[i],
              false,
              0,
              1,
              false,
              false,
              "",
              false));
      edges.add(new Edge("control", "o" + i, Edge.Partitioning.HASH));
      if (i > 0) {
        edges.add(new Edge("o" + (i - 1), "o" + i, between, true, ""));
      }
    }
    return new JobGraph(operators, edges, 128);
  }

  private static List<Integer> forEachTask(JobGraph graph, IntUnaryOperator function) {
    return IntStream.range(0, graph.taskCount()).map(function).boxed().toList();
  }

  @Test
  void aJobNeedsTheSlotsOfItsWidestOperatorAndNarrowOnesTakeTurns() {
    JobGraph graph = job(Edge.Partitioning.HASH, 1, 4, 2);
    OperatorChains slots = OperatorChains.of(graph, LEVEL);

    assertEquals(4, slots.count());
    assertEquals(List.of(0, 1, 0, 1, 4, 5, 4, 5), forEachTask(graph, slots::headOf));
    assertEquals(8, OperatorChains.threads(graph, LEVEL).count());
  }

  @Test
  void tasksThatOutliveTheFirstOfTheirSlotStillTakeOnlyOne() {
    JobGraph graph = job(Edge.Partitioning.HASH, 1, 1, 1);
    OperatorChains slots = OperatorChains.of(graph, LEVEL);
    List<String> places = List.of("nowhere", "a1", "nowhere", "a1");

    assertTrue(slots.takesSlot(1, places));
    assertFalse(slots.takesSlot(3, places));
  }

  @Test
  void theControlTaskIsARegionOfItsOwnOnlyBesideSeveralOthers() {
    JobGraph forward = job(Edge.Partitioning.FORWARD, 2, 2);
    assertEquals(List.of(0, 1, 2, 1, 2), forEachTask(forward, new FailoverRegions(forward)::of));

    for (JobGraph one :
        List.of(job(Edge.Partitioning.HASH, 2, 2), job(Edge.Partitioning.FORWARD, 1, 1))) {
      assertEquals(Set.of(0), Set.copyOf(forEachTask(one, new FailoverRegions(one)::of)));
    }
  }
}

package io.cairn.coordinator.leader.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskGroupsTest {
  private static final OperatorNode READ = OperatorNode.of("read", OperatorNode.Kind.SOURCE, 2);
  private static final OperatorNode MAP = OperatorNode.of("map", OperatorNode.Kind.TRANSFORM, 2);
  private static final OperatorNode WRITE = OperatorNode.of("write", OperatorNode.Kind.SINK, 2);
  private static final Edge READ_MAP = new Edge("read", "map", Edge.Partitioning.FORWARD);
  private static final Edge MAP_WRITE = new Edge("map", "write", Edge.Partitioning.FORWARD);

  private static List<List<Integer>> groups(List<OperatorNode> operators, Edge... edges) {
    return TaskGroups.of(new JobGraph(operators, List.of(edges), 8));
  }

  @Test
  void anOperatorBelongsToTheOneThatFeedsItInstanceByInstance() {
    assertEquals(
        List.of(List.of(0, 2, 4), List.of(1, 3, 5)),
        groups(List.of(READ, MAP, WRITE), READ_MAP, MAP_WRITE));
  }

  @Test
  void whoReadsSeveralOrByKeyStandsAlone() {
    Edge byKey = new Edge("read", "map", Edge.Partitioning.HASH);
    assertEquals(
        List.of(List.of(0), List.of(1), List.of(2, 4), List.of(3, 5)),
        groups(List.of(READ, MAP, WRITE), byKey, MAP_WRITE));
    Edge past = new Edge("read", "write", Edge.Partitioning.FORWARD);
    assertEquals(
        List.of(List.of(0, 2), List.of(1, 3), List.of(4), List.of(5)),
        groups(List.of(READ, MAP, WRITE), READ_MAP, MAP_WRITE, past));
  }

  @Test
  void theOrderOfTheOperatorsDoesNotMatter() {
    assertEquals(
        List.of(List.of(0), List.of(1), List.of(2, 4), List.of(3, 5)),
        groups(List.of(WRITE, READ, MAP), READ_MAP, MAP_WRITE));
  }
}

package io.cairn.coordinator.http;

import io.cairn.admin.answer.GraphInfo;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import java.util.List;

/** Describes a job's graph for the HTTP API. */
public final class GraphInfos {
  private GraphInfos() {}

  public static GraphInfo of(JobGraph graph) {
    return new GraphInfo(
        graph.operators().stream().map(GraphInfos::operator).toList(),
        edges(graph),
        graph.keyGroups(),
        graph.beginsAgain());
  }

  public static GraphInfo.Operator operator(OperatorNode node) {
    return new GraphInfo.Operator(
        node.id(),
        node.kind().name(),
        node.parallelism(),
        node.fixed(),
        node.maxParallelism(),
        node.slotGroup(),
        node.assignsState(),
        node.outlivesOthers(),
        PlanLiterals.marked(node.description()));
  }

  public static List<GraphInfo.Edge> edges(JobGraph graph) {
    return graph.edges().stream()
        .map(
            edge ->
                new GraphInfo.Edge(
                    edge.from(),
                    edge.to(),
                    edge.partitioning().name(),
                    edge.unchained(),
                    edge.side()))
        .toList();
  }
}

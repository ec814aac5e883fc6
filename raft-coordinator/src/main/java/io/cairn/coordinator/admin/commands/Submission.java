package io.cairn.coordinator.admin.commands;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Text;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /jobs}, the request that submits a job. The values are validated when
 * {@link #spec} builds the job's specification from them.
 */
record Submission(
    String name,
    Graph graph,
    String jarSha256,
    String entryClass,
    @OptionalField SortedMap<String, String> arguments,
    @OptionalField @JsonSetter(contentNulls = Nulls.SKIP) Map<String, Long> policy,
    @OptionalField @Nullable RestoreRequest restore,
    @OptionalField List<LibraryCommands.Named> libraries,
    @OptionalField String pool) {
  private static final int DEFAULT_KEY_GROUPS = 128;

  /**
   * An edge of the job graph, as it appears in a request. Clients of older releases send neither
   * {@code unchained} nor {@code side}.
   */
  record GraphEdge(
      String from,
      String to,
      Edge.Partitioning partitioning,
      boolean unchained,
      @OptionalField String side) {
    Edge checked() {
      return new Edge(from, to, partitioning, unchained, Text.cut(side, Text.MAX_NAME_LENGTH));
    }
  }

  /** An operator of the job graph, as it appears in a request. */
  record GraphOperator(
      String id,
      OperatorNode.Kind kind,
      int parallelism,
      boolean fixed,
      @OptionalField int maxParallelism,
      @OptionalField int slotGroup,
      boolean assignsState,
      boolean outlivesOthers,
      @OptionalField String description) {
    OperatorNode checked(boolean beginsAgain) {
      OperatorNode node =
          new OperatorNode(
              id,
              kind,
              parallelism,
              fixed,
              maxParallelism,
              slotGroup,
              assignsState,
              outlivesOthers,
              description,
              beginsAgain);
      node.checkMaximum(parallelism);
      return node;
    }
  }

  record Graph(
      List<GraphOperator> operators,
      List<GraphEdge> edges,
      @OptionalField @Nullable Integer keyGroups,
      boolean beginsAgain) {
    JobGraph checked() {
      return new JobGraph(
          IntStream.range(0, operators.size())
              .mapToObj(index -> operators.get(index).checked(beginsAgain && index == 0))
              .toList(),
          edges.stream().map(GraphEdge::checked).toList(),
          keyGroups == null ? DEFAULT_KEY_GROUPS : keyGroups);
    }
  }

  /** Returns the job's specification. The libraries do not have their generations yet. */
  JobSpec spec() {
    Map<Setting, Long> values = Setting.ofNewJob(CheckpointingCommands.settings("policy", policy));
    return new JobSpec(
        name,
        graph.checked(),
        jarSha256,
        entryClass,
        arguments,
        JobSettings.of(values).withPool(pool),
        LibraryCommands.Named.checked(libraries));
  }
}

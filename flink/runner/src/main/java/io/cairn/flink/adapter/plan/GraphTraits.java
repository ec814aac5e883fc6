package io.cairn.flink.adapter.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.runtime.jobgraph.InputOutputFormatVertex;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.jobmanager.scheduler.SlotSharingGroup;
import org.apache.flink.streaming.api.graph.StreamConfig;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;

/** Adds what Cairn's scheduler and its pages need to know of a graph to the job's settings. */
final class GraphTraits {
  /** A hint may have the options of a table, which are not shown. */
  private static final Pattern HINTS = Pattern.compile(", (hints|joinHints|options)=\\[.*");

  private static final int MAX_DESCRIPTION_LENGTH = 2_000;

  private GraphTraits() {}

  static void addTo(Configuration settings, StreamGraph graph, JobGraph job, ClassLoader loader) {
    List<JobVertex> vertices = job.getVerticesSortedTopologicallyFromSources();
    List<Object> groups =
        vertices.stream().map(one -> CoLocation.slotGroupOf(one, vertices)).distinct().toList();
    for (int index = 0; index < vertices.size(); index++) {
      JobVertex vertex = vertices.get(index);
      int group = groups.indexOf(CoLocation.slotGroupOf(vertex, vertices)) + 1;
      settings.setString(Plan.SLOT_GROUP + index, Integer.toString(group));
      Map<OperatorID, StreamNode> nodes = nodesOf(vertex, graph, loader);
      if (nodes.values().stream().allMatch(node -> node.getStateKeySerializer() == null)) {
        settings.setString(Plan.WITHOUT_KEYS + index, "true");
      }
      nodes.forEach(
          (id, node) -> {
            settings.setString(Plan.DESCRIPTION + id.toHexString(), describe(node));
            String meaning = Meanings.of(node, describe(node));
            if (!meaning.isEmpty()) {
              settings.setString(Plan.MEANING + id.toHexString(), meaning);
            }
            if (Sinks.writesAtOnce(node)) {
              settings.setString(Plan.WRITES_AT_ONCE + id.toHexString(), "true");
            } else if (Sinks.continuesFiles(node)) {
              settings.setString(Plan.CONTINUES_FILES + id.toHexString(), "true");
            }
          });
    }
    if (Sinks.avoidGaps(graph.getStreamNodes())) {
      settings.setString(Plan.AVOIDS_GAPS, "true");
    } else if (Sinks.walkGaps(graph.getStreamNodes())) {
      settings.setString(Plan.WALKS_GAPS, "true");
    }
    // The control task cannot take back the splits of an InputFormat, or resend collected rows.
    // A region that restarts by itself could move away from the chains that are co-located with it.
    if (!ExactRestore.collects(graph)
        && groups.stream().allMatch(SlotSharingGroup.class::isInstance)
        && vertices.stream().noneMatch(InputOutputFormatVertex.class::isInstance)
        && !settings.get(JobManagerOptions.EXECUTION_FAILOVER_STRATEGY).equalsIgnoreCase("full")) {
      settings.setString(Plan.REGIONS, "true");
    }
  }

  /** Returns the operators of a chain by their ids. */
  static Map<OperatorID, StreamNode> nodesOf(
      JobVertex vertex, StreamGraph graph, ClassLoader loader) {
    Map<OperatorID, StreamNode> nodes = new HashMap<>();
    new StreamConfig(vertex.getConfiguration())
        .getTransitiveChainedTaskConfigsWithSelf(loader)
        .forEach(
            (node, operator) -> nodes.put(operator.getOperatorID(), graph.getStreamNode(node)));
    return nodes;
  }

  private static String describe(StreamNode node) {
    String text = Objects.requireNonNullElse(node.getOperatorDescription(), node.getOperatorName());
    text =
        HINTS
            .matcher(text.replaceAll("\\s+", " "))
            .replaceFirst(")")
            .replaceFirst("^\\[\\d+]:", "")
            .replaceAll("default_catalog(\\.|, )default_database(\\.|, )", "")
            .strip();
    return text.substring(0, Math.min(text.length(), MAX_DESCRIPTION_LENGTH));
  }
}

package io.cairn.simulation;

import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.setting.JobSettings;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The job of every simulation: sources, all to all with counters, each with a sink of its own; or
 * forward edges all along, so that the job has failover regions which exchange no records.
 *
 * @param sources 1 or 2, for two inputs
 * @param lanes counters, and sinks; as many as sources, if they are apart
 */
record Graph(int sources, int lanes, boolean apart) {
  Graph(int sources, int lanes) {
    this(sources, lanes, false);
  }

  static Graph of(JobGraph graph) {
    List<Integer> parallelism = graph.parallelism();
    return new Graph(parallelism.get(0), parallelism.get(1), isApart(graph));
  }

  static boolean isApart(JobGraph graph) {
    return graph.edges().get(0).partitioning() == Edge.Partitioning.FORWARD;
  }

  JobSpec spec(String name, JobSettings policy) {
    List<OperatorNode> operators =
        List.of(
            OperatorNode.of("read", OperatorNode.Kind.SOURCE, sources),
            OperatorNode.of("count", OperatorNode.Kind.TRANSFORM, lanes),
            OperatorNode.of("write", OperatorNode.Kind.SINK, lanes));
    List<Edge> edges =
        List.of(
            // A simulated source always has a thread of its own.
            apart
                ? new Edge("read", "count", Edge.Partitioning.FORWARD, true, "")
                : new Edge("read", "count", Edge.Partitioning.HASH),
            new Edge("count", "write", Edge.Partitioning.FORWARD));
    return new JobSpec(
        name,
        new JobGraph(operators, edges, 8),
        "0".repeat(64),
        "io.cairn.simulation.Job",
        new TreeMap<>(),
        policy);
  }

  int tasks() {
    return sources + 2 * lanes;
  }

  /** Each of the two inputs is read by one source. */
  boolean reads(int source, int partition) {
    return partition % sources == source;
  }

  /** The operator that the task is an instance of. */
  String operator(int task) {
    return isSource(task) ? "read" : isSink(task) ? "write" : "count";
  }

  /** Which instance of its operator it is. */
  int instance(int task) {
    return isSource(task) ? task : (task - sources) % lanes;
  }

  boolean isSource(int task) {
    return task < sources;
  }

  boolean isSink(int task) {
    return task >= sources + lanes;
  }

  boolean isCounter(int task) {
    return task >= sources && task < sources + lanes;
  }

  List<Integer> inputs(int task) {
    if (task < sources) {
      return List.of();
    }
    if (apart || isSink(task)) {
      return List.of(task - lanes);
    }
    return IntStream.range(0, sources).boxed().toList();
  }

  List<Integer> outputs(int task) {
    if (task < sources && !apart) {
      return IntStream.range(sources, sources + lanes).boxed().toList();
    }
    return isSink(task) ? List.of() : List.of(task + lanes);
  }
}

package io.cairn.flink.adapter.plan;

import java.util.List;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.jobgraph.JobVertexID;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;
import org.apache.flink.util.SerializedValue;

/**
 * One operator chain of Flink. It runs as a single Cairn operator.
 *
 * @param index its position in {@link Plan#vertices}
 * @param id the id of its Cairn operator
 * @param name Flink's name of the chain
 * @param invokableClassName the subclass of {@code StreamTask} that would run the chain on Flink
 * @param configuration Flink's task configuration, which holds the serialized operators
 * @param operators the chain's operators, beginning with its head
 * @param coordinators the providers of the operators' coordinators
 * @param hasFormats whether the chain has an {@code InputFormat} or an {@code OutputFormat}
 * @param parallelism the parallelism at the submission. A rescale does not change the plan, so
 *     tasks must take the current parallelism from their context.
 * @param parallelismFixed whether a rescale leaves this vertex as it is
 * @param maxParallelism Flink's number of key groups
 */
public record Vertex(
    int index,
    String id,
    String name,
    JobVertexID flinkId,
    String invokableClassName,
    Configuration configuration,
    List<ChainedOperator> operators,
    List<SerializedValue<OperatorCoordinator.Provider>> coordinators,
    boolean hasFormats,
    int parallelism,
    boolean parallelismFixed,
    int maxParallelism) {

  /** Copies the collections. */
  public Vertex {
    configuration = new Configuration(configuration);
    operators = List.copyOf(operators);
    coordinators = List.copyOf(coordinators);
  }

  /**
   * Returns a copy of the task configuration, because Flink's tasks remove entries from the
   * configuration that they get.
   */
  @Override
  public Configuration configuration() {
    return new Configuration(configuration);
  }
}

package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The throughput and load of each operator of a job, and the rate of records on each edge. The
 * dashboard draws its job graph from these values.
 *
 * @param operators the operators for which at least one task has reported, in graph order
 * @param edges all edges of the job, in graph order
 */
public record JobFlow(List<OperatorPace> operators, List<EdgePace> edges) {
  /**
   * The combined metrics of all tasks of one operator.
   *
   * @param busyPercent the share of time that the busiest task spends processing. That task limits
   *     the speed of the others.
   * @param blockedPercent the largest share of time that any of the tasks is blocked by
   *     backpressure
   * @param queuePercent how full the input buffers of the tasks are, on average
   * @param busy the busy percentage of each task, in task order. If there are more than 16 tasks,
   *     adjacent tasks are grouped and each value is the maximum of one group.
   * @param timeMillis the lowest watermark of the tasks in milliseconds since the epoch, or null if
   *     they have no watermark
   * @param endpoints the sources and sinks in the operator, if it is a chain of a Flink job
   */
  @JsonInclude(NON_NULL)
  public record OperatorPace(
      String id,
      double readPerSecond,
      double emittedPerSecond,
      int busyPercent,
      int blockedPercent,
      int queuePercent,
      List<Integer> busy,
      @Nullable Long timeMillis,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Endpoint> endpoints) {}

  /**
   * A source or a sink in a chain of a Flink job.
   *
   * @param records how many records it has read or written since its tasks last started
   */
  public record Endpoint(String name, boolean sink, long records) {}

  /**
   * The rate of records on the edge between two operators.
   *
   * @param recordsPerSecond the rate, or null if it cannot be derived from the operators' counters
   */
  @JsonInclude(NON_NULL)
  public record EdgePace(String from, String to, @Nullable Double recordsPerSecond) {}
}

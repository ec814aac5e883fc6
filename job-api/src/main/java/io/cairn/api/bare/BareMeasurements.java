package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.util.Optional;
import java.util.function.Supplier;

/** What Cairn measures of a {@link BareOperator} and its job. Any thread may use an instance. */
@Internal
public interface BareMeasurements {
  /** Returns the id of the agent that runs the task. */
  String agentId();

  /** Returns the total time for which the task has waited for input. */
  long idleNanos();

  /** Returns the total time for which the task has waited under backpressure. */
  long blockedNanos();

  /**
   * Returns the alignment of the current barrier. Only {@link BareOperator#beforeBarrier} may call
   * this method.
   */
  Aligned alignment();

  /**
   * Returns the source of the job's statistics, which may be kept after the task has ended. It has
   * them soon after its first use, but only on the agent of the job's first task.
   */
  Supplier<Optional<BareStatistics>> statistics();

  /**
   * The wait for a checkpoint's barriers.
   *
   * @param bytes the size of the messages that the task has read meanwhile
   */
  record Aligned(long checkpointId, long nanos, long bytes) {}

  /** Implemented by an agent's counters, because a counter of Flink may go down. */
  interface FallingCounter {
    /** Lowers the count. From then on, the metric is served as a gauge with the same name. */
    void subtract(long less);
  }
}

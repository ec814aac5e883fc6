package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes how long each task delayed a checkpoint's barrier. That is the time from when the last
 * of its inputs sent the barrier until the task began its snapshot. The task spent it on the
 * records before the barrier. A task that only waited for a late input has no delay of its own.
 */
public final class BarrierDelays {
  private final JobGraph graph;
  private final CheckpointState checkpoint;

  /** When the last task of each operator had the barrier, or -1 if that is not known yet. */
  private final Map<String, Long> latest = new HashMap<>();

  private final Map<String, List<Edge>> inputs = new HashMap<>();

  /** Measures the delays in a checkpoint of this graph. */
  public BarrierDelays(JobGraph graph, CheckpointState checkpoint) {
    this.graph = graph;
    this.checkpoint = checkpoint;
    for (int task = 0; task < checkpoint.taskCount(); task++) {
      latest.merge(graph.operatorOf(task).id(), reached(task), BarrierDelays::later);
    }
    for (Edge edge : graph.edges()) {
      inputs.computeIfAbsent(edge.to(), any -> new ArrayList<>()).add(edge);
    }
  }

  /** Returns a task's delay, which is 0 until the task and its inputs have acknowledged. */
  public long millis(int task) {
    long sent = 0;
    for (Edge edge : inputs.getOrDefault(graph.operatorOf(task).id(), List.of())) {
      sent =
          later(
              sent,
              edge.partitioning() == Edge.Partitioning.FORWARD
                  ? reached(graph.firstTask(edge.from()) + graph.instanceOf(task))
                  : latest.getOrDefault(edge.from(), -1L));
    }
    return sent < 0 ? 0 : Math.max(0, reached(task) - sent);
  }

  private long reached(int task) {
    TaskProgress progress = checkpoint.tasks().get(task);
    return progress == null || !progress.isAcked() ? -1 : progress.stats().barrierMillis();
  }

  private static long later(long one, long other) {
    return one < 0 || other < 0 ? -1 : Math.max(one, other);
  }
}

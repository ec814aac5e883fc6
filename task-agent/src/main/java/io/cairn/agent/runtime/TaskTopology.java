package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.api.JobPlan;
import io.cairn.api.Partitioning;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Which channels a task has, by the graph alone: every agent computes the same. Channels are
 * ordered by edge, then by the instance at the other end.
 */
final class TaskTopology {
  private final AttemptSpec spec;
  private final JobPlan plan;

  TaskTopology(AttemptSpec spec) {
    this.spec = spec;
    this.plan = spec.definition().plan();
  }

  /** The channels that lead to a task. */
  List<ChannelKey> inputs(TaskIdentity task) {
    List<ChannelKey> keys = new ArrayList<>();
    for (int edge = 0; edge < plan.edges().size(); edge++) {
      JobPlan.Edge<?> way = plan.edges().get(edge);
      if (way.to() == task.operator()) {
        for (int sender : peers(task, way, way.from())) {
          keys.add(key(edge, sender, task.task()));
        }
      }
    }
    return keys;
  }

  /** The channels that a task sends into. */
  List<ChannelKey> outputs(TaskIdentity task) {
    List<ChannelKey> keys = new ArrayList<>();
    for (int edge = 0; edge < plan.edges().size(); edge++) {
      JobPlan.Edge<?> way = plan.edges().get(edge);
      if (way.from() == task.operator()) {
        for (int receiver : peers(task, way, way.to())) {
          keys.add(key(edge, task.task(), receiver));
        }
      }
    }
    return keys;
  }

  /** The tasks at the other end of an edge. */
  private int[] peers(TaskIdentity task, JobPlan.Edge<?> way, int other) {
    int first = plan.firstTask(other);
    if (way.partitioning() == Partitioning.FORWARD) {
      return new int[] {first + task.instance()};
    }
    return IntStream.range(first, first + plan.nodes().get(other).parallelism()).toArray();
  }

  private ChannelKey key(int edge, int from, int to) {
    return new ChannelKey(spec.jobId(), spec.attempt(), edge, from, to);
  }
}

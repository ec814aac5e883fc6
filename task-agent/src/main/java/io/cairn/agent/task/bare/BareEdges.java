package io.cairn.agent.task.bare;

import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.api.JobPlan;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates a channel's key into the numbers that a bare operator uses. The operator numbers its
 * input edges and its output edges from 0, and identifies a task by the task's index within its
 * operator. This class is immutable.
 *
 * <p>A bare operator is a low-level operator that exchanges raw bytes and handles keys, timers and
 * watermarks itself. Cairn runs Flink's operators inside bare operators.
 */
final class BareEdges {
  private final int task;
  private final JobPlan plan;

  /** The indexes in the plan of the operator's input edges. */
  private final List<Integer> inputs = new ArrayList<>();

  /** The indexes in the plan of the operator's output edges. */
  private final List<Integer> outputs = new ArrayList<>();

  /** The number of the first task of each operator. */
  private final int[] firstTasks;

  BareEdges(TaskIdentity identity) {
    this.task = identity.task();
    this.plan = identity.plan();
    for (int index = 0; index < plan.edges().size(); index++) {
      JobPlan.Edge<?> edge = plan.edges().get(index);
      if (edge.to() == identity.operator()) {
        inputs.add(index);
      } else if (edge.from() == identity.operator()) {
        outputs.add(index);
      }
    }
    this.firstTasks = new int[plan.nodes().size()];
    for (int node = 1; node < firstTasks.length; node++) {
      firstTasks[node] = firstTasks[node - 1] + plan.nodes().get(node - 1).parallelism();
    }
  }

  /** Returns the task's number in the job. */
  int task() {
    return task;
  }

  int inputEdges() {
    return inputs.size();
  }

  int outputEdges() {
    return outputs.size();
  }

  /** Returns the number of the input edge to which a channel belongs. */
  int inputEdge(ChannelKey key) {
    return inputs.indexOf(key.planEdge());
  }

  /** Returns the number of the output edge to which a channel belongs. */
  int outputEdge(ChannelKey key) {
    return outputs.indexOf(key.planEdge());
  }

  /** Returns the index of a channel's sending task within its operator. */
  int sender(ChannelKey key) {
    JobPlan.Edge<?> edge = plan.edges().get(key.planEdge());
    int operator = key.lane() == ChannelKey.Lane.FEEDBACK ? edge.to() : edge.from();
    return key.fromTask() - firstTasks[operator];
  }

  /** Returns the parallelism of the operator that sends on an input edge. */
  int senders(int inputEdge) {
    return plan.nodes().get(plan.edges().get(inputs.get(inputEdge)).from()).parallelism();
  }

  /** Returns the id of the operator that sends on an input edge. */
  String senderId(int inputEdge) {
    return plan.nodes().get(plan.edges().get(inputs.get(inputEdge)).from()).id();
  }
}

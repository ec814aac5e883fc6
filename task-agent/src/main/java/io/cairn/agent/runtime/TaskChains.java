package io.cairn.agent.runtime;

import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskPlace;
import io.cairn.api.JobPlan;
import io.cairn.api.Partitioning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups the tasks of this agent into operator chains, each of which runs in one thread. A task
 * joins the chain of its sender under two conditions. The task's only input must be a forward edge
 * that allows chaining, and both tasks must be on this agent.
 */
final class TaskChains {
  private final AttemptSpec spec;
  private final JobPlan plan;
  private final String agentId;

  TaskChains(AttemptSpec spec, String agentId) {
    this.spec = spec;
    this.plan = spec.definition().plan();
    this.agentId = agentId;
  }

  /** Returns all chains on this agent. Each chain lists its tasks from upstream to downstream. */
  Collection<List<TaskIdentity>> all() {
    Map<Integer, List<TaskIdentity>> chainOf = new LinkedHashMap<>();
    List<List<TaskIdentity>> chains = new ArrayList<>();
    // A task always has a higher number than its senders, so their chains exist already.
    for (int task = 0; task < spec.places().size(); task++) {
      if (isHere(task)) {
        TaskIdentity identity = TaskIdentity.of(spec, task);
        List<TaskIdentity> chain = chainOf.get(caller(identity));
        if (chain == null) {
          chain = new ArrayList<>();
          chains.add(chain);
        }
        chain.add(identity);
        chainOf.put(task, chain);
      }
    }
    return chains;
  }

  /**
   * Returns the upstream task that this task is chained to, and that therefore calls it directly.
   * Returns -1 if this task is the first of its chain.
   */
  int caller(TaskIdentity task) {
    List<JobPlan.Edge<?>> inputs =
        plan.edges().stream().filter(edge -> edge.to() == task.operator()).toList();
    if (inputs.size() != 1
        || !inputs.get(0).isChained()
        || inputs.get(0).partitioning() != Partitioning.FORWARD) {
      return -1;
    }
    int from = plan.firstTask(inputs.get(0).from()) + task.instance();
    return isHere(from) && isHere(task.task()) ? from : -1;
  }

  private boolean isHere(int task) {
    TaskPlace place = spec.places().get(task);
    return place.region() == spec.region() && place.agentId().equals(agentId);
  }
}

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
 * Which tasks of this agent run in one thread: an operator with the one that feeds it, instance by
 * instance, if that is its only input and both are here.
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

  /** All tasks here, each chain in the order of the records. */
  Collection<List<TaskIdentity>> all() {
    Map<Integer, List<TaskIdentity>> chainOf = new LinkedHashMap<>();
    List<List<TaskIdentity>> chains = new ArrayList<>();
    // Operators stand behind those that feed them.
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

  /** The task whose records come by a call; -1: they come through channels. */
  int caller(TaskIdentity task) {
    List<JobPlan.Edge<?>> ways =
        plan.edges().stream().filter(way -> way.to() == task.operator()).toList();
    if (ways.size() != 1
        || !ways.get(0).isChained()
        || ways.get(0).partitioning() != Partitioning.FORWARD) {
      return -1;
    }
    int from = plan.firstTask(ways.get(0).from()) + task.instance();
    return isHere(from) && isHere(task.task()) ? from : -1;
  }

  private boolean isHere(int task) {
    TaskPlace place = spec.places().get(task);
    return place.part() == spec.part() && place.agentId().equals(agentId);
  }
}

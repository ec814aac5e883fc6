package io.cairn.agent.report;

import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.OperatorNode;
import java.util.Map;
import java.util.TreeMap;

/**
 * A task that runs on this agent.
 *
 * @param attempt the number of the job's run that the task belongs to; it grows with each restart
 * @param task the task's number in the job
 * @param operator the id of its operator
 * @param instance its position among the tasks of that operator
 */
public record HostedTask(long jobId, long attempt, int task, String operator, int instance) {

  /** Returns the name that users see, such as {@code count/3}. */
  public String name() {
    return operator + "/" + instance;
  }

  /** Returns the tasks of one failover region that a deployment places on an agent, by number. */
  public static Map<Integer, HostedTask> allOf(Deploy deploy, int region, String agentId) {
    Map<Integer, HostedTask> tasks = new TreeMap<>();
    int task = 0;
    for (OperatorNode operator : deploy.getSpec().getGraph().getOperatorsList()) {
      for (int instance = 0; instance < operator.getParallelism(); instance++, task++) {
        if (task < deploy.getPlacesCount()
            && deploy.getPlaces(task).getPart() == region
            && deploy.getPlaces(task).getAgentId().equals(agentId)) {
          tasks.put(
              task,
              new HostedTask(
                  deploy.getJobId(), deploy.getAttempt(), task, operator.getId(), instance));
        }
      }
    }
    return tasks;
  }
}

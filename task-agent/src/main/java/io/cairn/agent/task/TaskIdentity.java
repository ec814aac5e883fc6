package io.cairn.agent.task;

import io.cairn.api.JobPlan;
import io.cairn.api.KeyGroupRange;
import io.cairn.storage.state.value.KeyGroups;

/**
 * Identifies one task of one attempt of a job.
 *
 * @param task the task's number in the job
 * @param operator the index of the task's operator in the job's plan
 * @param instance the task's index among the operator's parallel instances
 */
public record TaskIdentity(AttemptSpec spec, int task, int operator, int instance) {

  /** Returns the identity of the task with this number. */
  public static TaskIdentity of(AttemptSpec spec, int task) {
    JobPlan plan = spec.definition().plan();
    int operator = plan.nodeOf(task);
    return new TaskIdentity(spec, task, operator, task - plan.firstTask(operator));
  }

  /** Returns the job's plan. */
  public JobPlan plan() {
    return spec.definition().plan();
  }

  /** Returns the task's operator in the plan. */
  public JobPlan.Node node() {
    return plan().nodes().get(operator);
  }

  /**
   * Returns the key groups that the task owns. An operator with more tasks than key groups cannot
   * be a keyed operator, so each of its tasks simply gets the whole range.
   */
  public KeyGroupRange keyGroups() {
    int groups = plan().keyGroups();
    int parallelism = node().parallelism();
    return parallelism <= groups
        ? KeyGroups.rangeOf(instance, groups, parallelism)
        : new KeyGroupRange(0, groups - 1);
  }

  /** Returns the task's name for messages, such as {@code job-7/count/3}. */
  public String shown() {
    return "job-" + spec.jobId() + "/" + node().id() + "/" + instance;
  }
}

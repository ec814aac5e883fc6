package io.cairn.agent.app;

/**
 * A task that runs on this agent.
 *
 * @param attempt the number of the job's run that the task belongs to; it grows with each restart
 * @param task the task's number in the job
 * @param operator the id of its operator
 * @param instance its position among the tasks of that operator
 */
record HostedTask(long jobId, long attempt, int task, String operator, int instance) {

  /** Returns the name that users see, such as {@code count/3}. */
  String name() {
    return operator + "/" + instance;
  }
}

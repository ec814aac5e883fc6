package io.cairn.trial;

/**
 * The moment at which a {@link JobTrial} kills a task: just before or just after a call to the
 * job's code.
 *
 * @param call the method that is called, and the task that calls it
 * @param number how many times that method has been called since the job last started or restarted,
 *     including this call
 * @param after true if the task is killed after the call, false if it is killed before the call
 */
record Kill(Call call, long number, boolean after) {

  /**
   * A method of the job's code in one task.
   *
   * @param method the method's name in the interface of sources, operators or sinks
   */
  record Call(String operator, int instance, String method) {}

  /** Describes the kill for the author of the job. */
  @Override
  public String toString() {
    return "%s/%d dies %s call %,d of %s"
        .formatted(
            call.operator(), call.instance(), after ? "after" : "before", number, call.method());
  }
}

package io.cairn.trial;

/**
 * The moment at which a trial kills a task: just before or just after a call to the job's code.
 *
 * @param call the method and the task
 * @param number which call of that method in the attempt it is, starting at 1
 * @param after whether the task is killed after the call, and not before it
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

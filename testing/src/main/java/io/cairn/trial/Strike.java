package io.cairn.trial;

/**
 * The moment at which a task dies: before or after a call of the job's code.
 *
 * @param call of which method, in which task
 * @param number how many such calls there have been in the attempt, with this one
 * @param after whether the call is made first
 */
record Strike(Call call, long number, boolean after) {

  /**
   * What is called.
   *
   * @param method as the interface of sources, operators or sinks names it
   */
  record Call(String operator, int instance, String method) {}

  /** For the author of the job, who knows the methods. */
  @Override
  public String toString() {
    return "%s/%d dies %s call %,d of %s"
        .formatted(
            call.operator(), call.instance(), after ? "after" : "before", number, call.method());
  }
}

package io.cairn.admin.answer;

import java.util.List;

/**
 * A group of equal failures of a job: the same operator has thrown the same classes of exceptions
 * at the same places. A viewer gets {@code …} in place of whatever may quote a record.
 *
 * @param operator the operator whose task failed; empty if no task did, as when an agent is lost
 * @param reason the newest failure of the group, in one line
 * @param stackTrace its stack trace; empty if there was no exception
 * @param count how often the failure has happened
 * @param firstAt when it first happened, in milliseconds since 1970
 * @param occurrences the last five times or fewer, newest first; never empty
 */
public record FailureInfo(
    String operator,
    String reason,
    String stackTrace,
    long count,
    long firstAt,
    List<Occurrence> occurrences) {
  /**
   * One time at which the failure happened.
   *
   * @param at the time in milliseconds since 1970
   * @param task the task's name, such as {@code count/3}; empty if no task failed
   * @param agent the agent of that task; empty if no task failed
   */
  public record Occurrence(long at, long attempt, String task, String agent) {}

  /**
   * Says that a job is failing at present.
   *
   * @param operator the operator of the last failure; empty if no task caused it
   * @param restartLoop whether the job fails again after each restart. It may be RUNNING meanwhile
   */
  public record Failing(String operator, boolean restartLoop) {}
}

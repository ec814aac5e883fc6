package io.cairn.api;

import io.cairn.api.BadRecordPolicy.Action;

/**
 * Applies the {@link BadRecordPolicy} of one task. A bad record is one that a source cannot parse,
 * or that the destination of a sink refuses. The policy comes from the job's code, unless a user
 * has overridden it with {@code cairn job bad-records}.
 *
 * <p>Connectors use this class so that all of them count bad records in the same way, and give the
 * same advice in their error messages. Only one thread may use an instance at a time.
 */
public final class BadRecords {

  private final BadRecordPolicy policy;
  private final boolean hasDeadLetters;
  private final String command;
  private final TaskMetrics.Counter counter;
  private long inARow;

  /**
   * Creates the instance for a task. Call this in {@code open}.
   *
   * @param chosen the policy that the job's code chose
   * @param hasDeadLetters whether this task has a destination for dead letters
   */
  public BadRecords(TaskContext context, BadRecordPolicy chosen, boolean hasDeadLetters) {
    this.policy = context.badRecordPolicy().orElse(chosen);
    this.hasDeadLetters = hasDeadLetters;
    this.command = "cairn job bad-records " + context.jobId() + " " + context.operatorId();
    this.counter = context.metrics().counter("bad_records");
  }

  /**
   * Returns the policy of a source or sink for which the job has chosen none. Any number of bad
   * records go to the job's dead-letter sink. Without such a sink, the first one fails the task.
   */
  @Internal
  public static BadRecordPolicy defaultPolicy(boolean hasDeadLetterSink) {
    return hasDeadLetterSink
        ? BadRecordPolicy.deadLetter().upTo(Long.MAX_VALUE)
        : BadRecordPolicy.fail();
  }

  /**
   * Returns what the task does with bad records. The answer does not change until the task
   * restarts.
   */
  public Action action() {
    return policy.action();
  }

  /** Notes a good record, which resets the count of consecutive bad records. */
  public void good() {
    inARow = 0;
  }

  /**
   * Checks and counts a bad record. If this method returns, the caller skips the record or writes
   * it as a dead letter, as {@link #action} says.
   *
   * <p>The position and the reason may be shown to any user who may view the cluster's status. So
   * neither may contain values from the record.
   *
   * @param position where the record is, such as its topic, partition and offset
   * @param reason what is wrong with the record
   * @throws IllegalStateException if the policy does not let the task continue past this record
   */
  public void bad(String position, String reason) {
    check(position, reason, inARow + 1);
    inARow++;
    count(1);
  }

  /**
   * Checks a bad record as {@link #bad} does, but does not count it. Use this method if you track
   * runs of bad records yourself, and call {@link #count} later.
   *
   * @param run the number of consecutive bad records, including this one
   */
  public void check(String position, String reason, long run) {
    String found = "bad record at " + position + ": " + reason;
    if (policy.action() == Action.FAIL) {
      throw new IllegalStateException(found + "; to go on without it: " + command + " skip");
    }
    if (policy.action() == Action.DEAD_LETTER && !hasDeadLetters) {
      throw new IllegalStateException(
          found
              + "; the job has no destination for dead letters; to skip it: "
              + command
              + " skip");
    }
    if (run > policy.limit()) {
      String action = policy.action() == Action.SKIP ? "skip" : "dead-letter";
      throw new IllegalStateException(
          "%s; more than %d in a row are bad; to allow more: %s %s --limit N"
              .formatted(found, policy.limit(), command, action));
    }
  }

  /**
   * Returns whether {@link #check} would accept a run of consecutive bad records of this length.
   */
  public boolean allows(long run) {
    return run <= policy.limit()
        && (policy.action() == Action.SKIP
            || (policy.action() == Action.DEAD_LETTER && hasDeadLetters));
  }

  /** Adds to the metric of records that were skipped or written as dead letters. */
  public void count(long records) {
    counter.add(records);
  }
}

package io.cairn.api;

import io.cairn.api.BadRecordPolicy.Action;

/**
 * Applies the {@link BadRecordPolicy} of one task: the one that the job chose, unless a person has
 * set another with {@code cairn job bad-records}. Connectors use it so that all of them count alike
 * and fail with the same advice. One thread uses it at a time.
 */
public final class BadRecords {
  private final BadRecordPolicy policy;
  private final boolean hasDeadLetters;
  private final String command;
  private final TaskMetrics.Counter counter;
  private long inARow;

  /**
   * Call it in {@code open}.
   *
   * @param chosen by the job's code
   * @param hasDeadLetters whether this task has a place to write dead letters to
   */
  public BadRecords(TaskContext context, BadRecordPolicy chosen, boolean hasDeadLetters) {
    this.policy = context.badRecordPolicy().orElse(chosen);
    this.hasDeadLetters = hasDeadLetters;
    this.command = "cairn job bad-records " + context.jobId() + " " + context.operatorId();
    this.counter = context.metrics().counter("bad_records");
  }

  /** What is done with bad records in this attempt. */
  public Action action() {
    return policy.action();
  }

  /** Notes a good record, which ends a run of bad ones. */
  public void good() {
    inARow = 0;
  }

  /**
   * Notes and counts a bad record. If this returns, the caller skips the record or writes it as a
   * dead letter, as {@link #action} says.
   *
   * @param position where the record is, such as its topic, partition and offset
   * @param reason what is wrong with it. Every viewer of the cluster may see this and the position,
   *     so neither may hold the record's values.
   * @throws IllegalStateException if the policy does not let the task go past this record
   */
  public void bad(String position, String reason) {
    check(position, reason, inARow + 1);
    inARow++;
    count(1);
  }

  /**
   * Like {@link #bad}, for a caller that keeps track of runs itself and calls {@link #count} later.
   *
   * @param run how many bad records in a row end with this one
   */
  public void check(String position, String reason, long run) {
    String found = "bad record at " + position + ": " + reason;
    if (policy.action() == Action.FAIL) {
      throw new IllegalStateException(found + "; to go on without it: " + command + " skip");
    }
    if (policy.action() == Action.DEAD_LETTER && !hasDeadLetters) {
      throw new IllegalStateException(
          found + "; the job has no place for its dead letters; to skip it: " + command + " skip");
    }
    if (run > policy.limit()) {
      String action = policy.action() == Action.SKIP ? "skip" : "dead-letter";
      throw new IllegalStateException(
          "%s; more than %d in a row are bad; to allow more: %s %s --limit N"
              .formatted(found, policy.limit(), command, action));
    }
  }

  /** Whether {@link #check} lets the task go past the last of so many bad records in a row. */
  public boolean allows(long run) {
    return run <= policy.limit()
        && (policy.action() == Action.SKIP
            || (policy.action() == Action.DEAD_LETTER && hasDeadLetters));
  }

  /** Counts records that were skipped or written as dead letters. */
  public void count(long records) {
    counter.add(records);
  }
}

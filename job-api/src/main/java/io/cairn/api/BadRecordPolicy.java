package io.cairn.api;

/**
 * What a source or a sink does with a bad record. A bad record is one that a source cannot parse,
 * or that a store refuses because of its content. The policy never applies to errors that are not
 * caused by one record, such as a missing column.
 *
 * <p>If a job chooses no policy, any number of bad records go to its {@linkplain
 * JobBuilder#deadLetters dead-letter sink}. If it has no such sink, the first bad record fails the
 * task.
 *
 * @param action what happens to each bad record
 * @param limit how many consecutive bad records may be skipped or written as dead letters. The next
 *     one fails the task. A good record resets the count.
 */
public record BadRecordPolicy(Action action, long limit) {
  /**
   * The limit of a policy unless {@link #upTo} sets another. It is high enough for a burst of bad
   * records, and low enough to stop a job early if all its records are bad.
   */
  public static final long DEFAULT_LIMIT = 100;

  /** What happens to a bad record. */
  public enum Action {
    /** The task fails, and the failure gives the position of the record. */
    FAIL,
    /** The record is skipped and counted. */
    SKIP,
    /** The record is written as a dead letter, and counted. */
    DEAD_LETTER
  }

  public BadRecordPolicy {
    if (limit < 1) {
      throw new IllegalArgumentException(
          "the limit of bad records in a row is " + limit + "; it must be at least 1");
    }
  }

  /** Returns the policy that fails the task at the first bad record. */
  public static BadRecordPolicy fail() {
    return new BadRecordPolicy(Action.FAIL, DEFAULT_LIMIT);
  }

  /** Returns the policy that skips and counts bad records. */
  public static BadRecordPolicy skip() {
    return new BadRecordPolicy(Action.SKIP, DEFAULT_LIMIT);
  }

  /**
   * Returns the policy that writes bad records as dead letters. A source sends them to the job's
   * dead-letter sink. A Kafka or JDBC sink writes them to a topic or table in its own store.
   */
  public static BadRecordPolicy deadLetter() {
    return new BadRecordPolicy(Action.DEAD_LETTER, DEFAULT_LIMIT);
  }

  /** Returns a policy with the same action and another limit of consecutive bad records. */
  public BadRecordPolicy upTo(long inARow) {
    return new BadRecordPolicy(action, inARow);
  }
}

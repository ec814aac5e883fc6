package io.cairn.api;

/**
 * What a source or a sink does with a bad record: one that cannot be read, or that the store
 * refuses because of what is in it. An error that is not the fault of one record, such as a missing
 * column, is never handled by this policy. Immutable.
 *
 * @param action what happens to each bad record
 * @param limit how many bad records in a row, with no good one between them, are skipped or written
 *     as dead letters; the next one fails the task
 */
public record BadRecordPolicy(Action action, long limit) {
  /**
   * The limit unless another is chosen. It is high enough for a burst of bad records, and low
   * enough to stop a job whose every record is refused before much is missing.
   */
  public static final long DEFAULT_LIMIT = 100;

  /** What happens to a bad record. */
  public enum Action {
    /** The task fails, and the failure gives the position of the record. */
    FAIL,
    /** The record is left out and counted. */
    SKIP,
    /** The record is written exactly once to a place for dead letters, and counted. */
    DEAD_LETTER
  }

  public BadRecordPolicy {
    if (limit < 1) {
      throw new IllegalArgumentException(
          "the limit of bad records in a row is " + limit + "; it must be at least 1");
    }
  }

  /** The task fails at the first bad record. This is the default everywhere. */
  public static BadRecordPolicy fail() {
    return new BadRecordPolicy(Action.FAIL, DEFAULT_LIMIT);
  }

  /** Bad records are left out and counted. */
  public static BadRecordPolicy skip() {
    return new BadRecordPolicy(Action.SKIP, DEFAULT_LIMIT);
  }

  /** Bad records are written as dead letters; the connector says where. */
  public static BadRecordPolicy deadLetter() {
    return new BadRecordPolicy(Action.DEAD_LETTER, DEFAULT_LIMIT);
  }

  /** The same action with another limit of bad records in a row. */
  public BadRecordPolicy upTo(long inARow) {
    return new BadRecordPolicy(action, inARow);
  }
}

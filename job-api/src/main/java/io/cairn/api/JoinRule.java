package io.cairn.api;

/** The condition under which two records with the same key are joined. */
sealed interface JoinRule {

  /**
   * An interval join: the second record's timestamp minus the first record's timestamp is within
   * these bounds.
   */
  record Within(long fromMillis, long toMillis) implements JoinRule {}

  /** A window join: both records are in the same window. */
  record SameWindow(Windows windows) implements JoinRule {}

  /**
   * A temporal join: the second record is the newest one for its key whose timestamp is not after
   * the first record's timestamp.
   */
  record Newest() implements JoinRule {}
}

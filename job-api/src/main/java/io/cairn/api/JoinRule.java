package io.cairn.api;

/** The condition under which two records with the same key are joined. */
sealed interface JoinRule {

  /**
   * An interval join: the second record's timestamp is within these bounds, relative to that of the
   * first.
   */
  record Within(long fromMillis, long toMillis) implements JoinRule {}

  /** A window join: both records are in the same window. */
  record SameWindow(Windows windows) implements JoinRule {}

  /** A temporal join: the second record was the newest of its key at the timestamp of the first. */
  record Newest() implements JoinRule {}
}

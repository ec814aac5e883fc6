package io.cairn.admin.answer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code GET /leaders}: the past leaders according to the log, newest first.
 *
 * @param changes the number of all leaders so far, including those that are no longer listed
 */
public record LeaderHistory(long changes, List<Term> leaders) {
  /**
   * The term of one leader.
   *
   * @param number this leader's position in the sequence of all leaders that the log records
   * @param startedAt when this leader started, in milliseconds since 1970 by its own clock
   * @param endedAt when its term ended, or null for the newest leader
   * @param cause what ended the former term, or an empty string if that is unknown
   * @param gapMillis how long there was no leader before this one; 0 if the cause is unknown
   */
  public record Term(
      long number,
      long term,
      String id,
      long startedAt,
      @Nullable Long endedAt,
      String cause,
      long gapMillis) {
    /** Creates a term whose cause is unknown. */
    public Term(long number, long term, String id, long startedAt, @Nullable Long endedAt) {
      this(number, term, id, startedAt, endedAt, "", 0);
    }
  }
}

package io.cairn.admin.answer;

import java.util.List;

/**
 * The answer of {@code GET /timeline}: the newest events that match a filter, oldest first.
 *
 * @param sequence the newest sequence number of the whole timeline, with which to ask for later
 *     events
 * @param omitted how many older events match too
 */
public record TimelineInfo(List<Entry> events, long sequence, long omitted) {
  /**
   * One event, or several alike. Times are in milliseconds since 1970.
   *
   * @param at when it first happened
   * @param jobId 0 if it concerns no job; the texts that do not apply are empty
   * @param checkpoint the id of an aborted or slow checkpoint, or 0
   * @param text what happened last; it continues the name of the job, or else that of the member
   */
  public record Entry(
      long sequence,
      long at,
      long lastAt,
      long count,
      String kind,
      long jobId,
      String job,
      String member,
      String who,
      long checkpoint,
      String text) {}
}

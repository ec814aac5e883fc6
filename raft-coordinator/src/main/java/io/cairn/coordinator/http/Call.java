package io.cairn.coordinator.http;

import java.util.List;
import java.util.Map;

/**
 * An HTTP request whose body has been read.
 *
 * @param path the raw path with its query, for forwarding the request
 * @param segments the decoded path below {@code /api/v1}
 * @param query the decoded query; if a name is repeated, its last value counts
 * @param body the body, of at most {@link Limits#MAX_JSON_BYTES} bytes
 * @param caller the sender of the request
 */
public record Call(
    String method,
    String path,
    List<String> segments,
    Map<String, String> query,
    String body,
    Caller caller) {
  /**
   * Returns whether another coordinator forwarded the request. Such a request is not forwarded
   * again.
   */
  public boolean forwarded() {
    return !caller.via().isEmpty();
  }

  /** Returns a segment of the path. The route has already checked that the segment exists. */
  public String segment(int index) {
    return segments.get(index);
  }

  /**
   * Returns whether the job's name or id in the path was typed by a person. If so, the request is
   * refused when that text is the id of one job and the name of another.
   */
  boolean fromPerson() {
    return query.containsKey("typed");
  }

  /** Returns whether the caller accepts this replica's local state, which may be out of date. */
  public boolean wantsStale() {
    String consistency = query.getOrDefault("consistency", "linearizable");
    return switch (consistency) {
      case "linearizable" -> false;
      case "stale" -> true;
      default ->
          throw Body.wrong(
              "consistency", "should be linearizable or stale, but is '" + consistency + "'");
    };
  }
}

package io.cairn.coordinator.http;

import java.util.List;
import java.util.Map;

/**
 * A request whose body has been read.
 *
 * @param path the raw path with its query, to pass the request on
 * @param segments the decoded path below {@code /api/v1}
 * @param query the decoded query; of repeated names the last
 * @param body at most {@link Limits#MAX_JSON_BYTES}
 * @param caller who asks
 */
public record Call(
    String method,
    String path,
    List<String> segments,
    Map<String, String> query,
    String body,
    Caller caller) {
  /** Whether another coordinator passed it on: it is not passed on again. */
  public boolean forwarded() {
    return !caller.via().isEmpty();
  }

  /** The segment at a place that the route has checked to be there. */
  public String segment(int index) {
    return segments.get(index);
  }

  /** Whether a person typed the job: then a question that means two jobs gets no answer. */
  boolean fromPerson() {
    return query.containsKey("typed");
  }

  /** Whether the caller is content with what this replica happens to know. */
  public boolean wantsStale() {
    String consistency = query.getOrDefault("consistency", "linearizable");
    return switch (consistency) {
      case "linearizable" -> false;
      case "stale" -> true;
      default ->
          throw Body.wrong(
              "consistency", "should be linearizable or stale, is '" + consistency + "'");
    };
  }
}

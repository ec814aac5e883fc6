package io.cairn.admin;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Selects events of the cluster's timeline. An event must meet all conditions. It is immutable. */
public final class TimelineFilter {
  /** Selects the newest 200 events. */
  public static final TimelineFilter ALL = new TimelineFilter(Map.of());

  private final Map<String, String> conditions;

  private TimelineFilter(Map<String, String> conditions) {
    this.conditions = conditions;
  }

  /** Selects the events of all jobs that had this name, or of the job with this id. */
  public TimelineFilter withJob(String job) {
    return with("job", job);
  }

  /** Selects the events of a coordinator or an agent. */
  public TimelineFilter withMember(String id) {
    return with("member", id);
  }

  /** Selects kinds such as {@code leader} and {@code restart}. */
  public TimelineFilter withKinds(List<String> kinds) {
    return with("kind", String.join(",", kinds));
  }

  public TimelineFilter since(Instant time) {
    return with("since", Math.max(0, time.toEpochMilli()));
  }

  public TimelineFilter until(Instant time) {
    return with("until", Math.max(0, time.toEpochMilli()));
  }

  /** Selects what was recorded or repeated after the answer with this sequence number. */
  public TimelineFilter after(long sequence) {
    return with("after", sequence);
  }

  /** Selects the newest so many events, up to 5,000. */
  public TimelineFilter withLimit(int limit) {
    return with("limit", limit);
  }

  private TimelineFilter with(String name, Object value) {
    Map<String, String> all = new TreeMap<>(conditions);
    all.put(name, value.toString());
    return new TimelineFilter(all);
  }

  String query() {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    conditions.forEach(
        (name, value) -> query.add(name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)));
    return query.toString();
  }
}

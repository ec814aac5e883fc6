package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.TimelineInfo;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.state.model.CheckpointDigest;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Timeline;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.value.JobId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Answers questions from the {@link Timeline}. This class has no side effects. */
final class TimelineJson {
  private static final int DEFAULT_EVENTS = 200;

  /** An answer then has about 1 MB. */
  private static final int MAX_EVENTS = 5_000;

  private TimelineJson() {}

  /** Checks the parameters of a request, and returns the function that answers it. */
  static Function<ClusterState, TimelineInfo> query(Map<String, String> query) {
    long since = number(query, "since", 0);
    long until = number(query, "until", Long.MAX_VALUE);
    long after = number(query, "after", 0);
    long limit = Math.min(MAX_EVENTS, number(query, "limit", DEFAULT_EVENTS));
    Predicate<TimelineEntry> wanted =
        ofJob(query.getOrDefault("job", ""))
            .and(ofMember(query.getOrDefault("member", "")))
            .and(ofKinds(query.getOrDefault("kind", "")))
            .and(entry -> entry.lastWallMillis() >= since && entry.firstWallMillis() <= until);
    return state -> {
      List<TimelineEntry> all =
          state.timeline().entries().tailMap(after, false).values().stream()
              .filter(wanted)
              .sorted(Comparator.comparingLong(TimelineEntry::lastWallMillis))
              .toList();
      long omitted = Math.max(0, all.size() - limit);
      return new TimelineInfo(
          all.stream().skip(omitted).map(entry -> view(state, entry)).toList(),
          state.timeline().sequence(),
          omitted);
    };
  }

  private static long number(Map<String, String> query, String name, long absent) {
    String text = query.getOrDefault(name, "");
    if (!text.matches("[0-9]{0,18}")) {
      throw Body.wrong(name, "should be a number of 0 or more, but is '" + text + "'");
    }
    return text.isEmpty() ? absent : Long.parseLong(text);
  }

  /** The cluster may have forgotten the job, so it is not looked up. */
  private static Predicate<TimelineEntry> ofJob(String typed) {
    String name = typed.replaceFirst("^name:", "");
    String id = typed.replaceFirst("^(id:|job-)", "");
    return entry ->
        typed.isEmpty()
            || (!entry.job().isEmpty()
                && (entry.job().equals(name) || Long.toString(entry.jobId()).equals(id)));
  }

  /** A change of the leader also concerns the former one, with whose id its cause begins. */
  private static Predicate<TimelineEntry> ofMember(String id) {
    return entry ->
        id.isEmpty()
            || entry.member().equals(id)
            || (entry.kind() == TimelineEntry.Kind.LEADER
                && entry.text().contains(": " + id + " "));
  }

  private static Predicate<TimelineEntry> ofKinds(String typed) {
    List<String> known =
        Stream.of(TimelineEntry.Kind.values()).map(TimelineEntry.Kind::word).toList();
    List<String> kinds =
        typed.isEmpty() ? known : List.of(typed.toLowerCase(Locale.ROOT).split(" *, *", -1));
    if (!known.containsAll(kinds)) {
      throw Body.wrong(
          "kind", "should be among " + String.join(", ", known) + ", but is '" + typed + "'");
    }
    return entry -> kinds.contains(entry.kind().word());
  }

  private static TimelineInfo.Entry view(ClusterState state, TimelineEntry entry) {
    CheckpointDigest checkpoint = entry.checkpoint();

    return new TimelineInfo.Entry(
        entry.sequence(),
        entry.firstWallMillis(),
        entry.lastWallMillis(),
        entry.count(),
        entry.kind().word(),
        entry.jobId(),
        entry.job(),
        entry.member(),
        entry.who(),
        checkpoint == null ? 0 : checkpoint.id().value(),
        names(state, entry).apply(entry.text()));
  }

  private static UnaryOperator<String> names(ClusterState state, TimelineEntry entry) {
    JobState job = entry.jobId() == 0 ? null : state.job(new JobId(entry.jobId()));
    return text -> job == null ? text : ShownNames.in(job, text);
  }

  /** Returns a checkpoint that the timeline remembers, with its notable tasks. */
  static Optional<CheckpointInfo> checkpoint(ClusterState state, String job, long id) {
    return state.timeline().entries().descendingMap().values().stream()
        .filter(ofJob(job))
        .flatMap(
            entry ->
                Stream.ofNullable(entry.checkpoint())
                    .filter(digest -> digest.id().value() == id)
                    .map(digest -> DigestJson.of(digest, names(state, entry))))
        .findFirst();
  }
}

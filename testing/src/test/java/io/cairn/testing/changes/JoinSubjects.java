package io.cairn.testing.changes;

import io.cairn.api.JoinedStreams;
import io.cairn.api.KeyedStream;
import io.cairn.api.Stream;
import io.cairn.testing.changes.Subject.Event;
import io.cairn.testing.changes.Subject.Version;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The joins without windows. */
final class JoinSubjects {
  static final String TYPE = "kind of join";
  static final List<Object> TYPES = List.of("inner", "left outer", "semi");

  private JoinSubjects() {}

  static KeyedStream<Integer, Event> firsts(Stream<Event> events) {
    return Subject.keyed(events.filter(Event::isFirst));
  }

  static KeyedStream<Integer, Event> seconds(Stream<Event> events) {
    return Subject.keyed(events.filter(event -> !event.isFirst()));
  }

  static Stream<String> finish(JoinedStreams<Integer, Event, Event> join, Version version) {
    return switch ((String) version.get(TYPE)) {
      case "inner" -> join.map("op", (one, other) -> one.id() + "+" + other.id(), String.class);
      case "semi" -> join.matched("op").map(one -> one.id() + " matches", String.class);
      default ->
          join.mapAll(
              "op", (one, other) -> one.id() + "+" + other.map(Event::id).orElse(-1), String.class);
    };
  }

  static List<String> results(Event first, List<Event> matches, Version version) {
    if (matches.isEmpty()) {
      return version.is(TYPE, "left outer") ? List.of(first.id() + "+-1") : List.of();
    }
    return version.is(TYPE, "semi")
        ? List.of(first.id() + " matches")
        : matches.stream().map(other -> first.id() + "+" + other.id()).toList();
  }

  static final class Interval extends Subject {
    private static final String FROM = "lower bound";
    private static final String TO = "upper bound";

    private final List<Event> firsts = new ArrayList<>();
    private final List<Event> seconds = new ArrayList<>();
    private final Set<Event> done = new HashSet<>();

    @Override
    List<String> classes() {
      return List.of("IntervalJoin");
    }

    @Override
    Map<String, List<Object>> parameters() {
      return Map.of(FROM, List.of(-30, -9, -3, -2), TO, List.of(-1, 0, 2, 8, 30), TYPE, TYPES);
    }

    @Override
    Stream<String> define(Stream<Event> events, Version version) {
      return finish(
          firsts(events).join(seconds(events), version.duration(FROM), version.duration(TO)),
          version);
    }

    @Override
    Optional<List<String>> refusal(Version next) {
      return refused(TYPE, next);
    }

    @Override
    void process(Event event) {
      if (event.at() < watermark) {
        return;
      }
      (event.isFirst() ? firsts : seconds).add(event);
      for (Event first : event.isFirst() ? List.of(event) : firsts) {
        for (Event second : event.isFirst() ? seconds : List.of(event)) {
          long distance = second.at() - first.at();
          if (first.key() == second.key()
              && version.millis(FROM) <= distance
              && distance <= version.millis(TO)
              && (done.add(first) || !version.is(TYPE, "semi"))) {
            expected.addAll(results(first, List.of(second), version));
          }
        }
      }
      advanced(watermark);
    }

    @Override
    void advanced(long before) {
      for (Event first : firsts) {
        if (first.at() + version.millis(TO) < watermark && done.add(first)) {
          expected.addAll(results(first, List.of(), version));
        }
      }
    }

    @Override
    void changing(Version next) {
      if (!next.equals(version)) {
        firsts.removeIf(first -> first.at() + version.millis(TO) < watermark);
        seconds.removeIf(second -> second.at() - version.millis(FROM) < watermark);
      }
    }

    /** After a shorter interval, a record without a match may wait for its old deadline. */
    @Override
    boolean isPunctual() {
      return !version.is(TYPE, "left outer");
    }
  }

  static final class Temporal extends Subject {
    private final List<Event> waiting = new ArrayList<>();
    private final List<Event> versions = new ArrayList<>();

    @Override
    List<String> classes() {
      return List.of("AsOfJoin");
    }

    @Override
    Map<String, List<Object>> parameters() {
      return Map.of(TYPE, TYPES);
    }

    @Override
    Stream<String> define(Stream<Event> events, Version version) {
      return finish(firsts(events).asOf(seconds(events)), version);
    }

    @Override
    void process(Event event) {
      if (!event.isFirst()) {
        versions.add(event);
      } else if (event.at() >= watermark) {
        waiting.add(event);
      }
    }

    @Override
    void advanced(long before) {
      for (Event first : List.copyOf(waiting)) {
        if (first.at() < watermark) {
          waiting.remove(first);
          Optional<Event> valid =
              versions.stream()
                  .filter(one -> one.key() == first.key() && one.at() <= first.at())
                  .reduce((one, other) -> other.at() >= one.at() ? other : one);
          expected.addAll(results(first, valid.stream().toList(), version));
        }
      }
    }
  }
}

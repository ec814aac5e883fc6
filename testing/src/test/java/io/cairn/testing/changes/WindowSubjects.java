package io.cairn.testing.changes;

import static io.cairn.testing.changes.PlainWindows.FIRST_DAY;
import static io.cairn.testing.changes.PlainWindows.KIND;
import static io.cairn.testing.changes.PlainWindows.LATENESS;
import static io.cairn.testing.changes.PlainWindows.SIZE;
import static io.cairn.testing.changes.PlainWindows.STEP;
import static io.cairn.testing.changes.PlainWindows.ZONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.api.Aggregate;
import io.cairn.api.Aggregates;
import io.cairn.api.Stream;
import io.cairn.api.WindowedStream;
import io.cairn.testing.changes.PlainWindows.Open;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The operators that have windows. */
final class WindowSubjects {
  private WindowSubjects() {}

  private abstract static class Windowed extends Subject {
    private final Map<Integer, PlainWindows> byKey = new HashMap<>();
    private final List<Event> accepted = new ArrayList<>();

    @Override
    Map<String, List<Object>> parameters() {
      Map<String, List<Object>> all = new TreeMap<>();
      all.put(KIND, List.of("tumbling", "sliding", "sliding", "days", "weeks", "months"));
      all.put(SIZE, List.of(3, 4, 7, 24, 40)); // The longest ones keep their panes in a tree.
      all.put(STEP, List.of(1, 2, 3));
      all.put(ZONE, List.of(ZoneId.of("Europe/Berlin"), ZoneId.of("America/New_York")));
      all.put(FIRST_DAY, List.of(DayOfWeek.MONDAY, DayOfWeek.SUNDAY));
      return all;
    }

    @Override
    Map<String, Object> needs(String parameter) {
      return switch (parameter) {
        case STEP, SIZE -> Map.of(KIND, "sliding");
        case ZONE -> Map.of(KIND, "days");
        case FIRST_DAY -> Map.of(KIND, "weeks");
        default -> Map.of();
      };
    }

    private PlainWindows of(int key) {
      return byKey.computeIfAbsent(key, any -> new PlainWindows(version, this instanceof Join));
    }

    @Override
    void process(Event event) {
      List<Open> taken = of(event.key()).add(event, timeOf(event), now());
      if (timeOf(event) >= now()) {
        assertFalse(taken.isEmpty(), "a punctual record falls between the windows");
        accepted.add(new Event(event.id(), event.key(), timeOf(event), event.choice()));
      }
      taken.stream().filter(window -> window.end() <= now()).forEach(this::emit);
    }

    @Override
    void advanced(long before) {
      for (int key = 0; key < KEYS; key++) {
        for (Open window : of(key).advance(before, now())) {
          checkIsWhole(key, window);
          emit(window);
        }
      }
    }

    /** Checks the model itself. Only the trailing gap of an old session may overlap a window. */
    private void checkIsWhole(int key, Open window) {
      long last = window.events().stream().mapToLong(Event::at).max().orElseThrow();
      List<Integer> ids = window.events().stream().map(Event::id).toList();
      assertEquals(
          List.of(),
          accepted.stream()
              .filter(one -> one.key() == key && !ids.contains(one.id()))
              .filter(one -> window.start() <= one.at() && one.at() < Math.min(last, window.end()))
              .toList(),
          "punctual records are missing from " + window);
    }

    @Override
    void changing(Version next) {
      for (int key = 0; key < KEYS; key++) {
        of(key).change(next, now());
      }
    }

    abstract void emit(Open window);
  }

  static final class Aggregation extends Windowed {
    private static final String AGGREGATE = "aggregate";
    private static final String EARLY = "early results";
    private static final Comparator<Event> BY_ID = Comparator.comparingInt(Event::id);

    @Override
    List<String> classes() {
      return List.of("WindowOperator");
    }

    @Override
    Map<String, List<Object>> parameters() {
      Map<String, List<Object>> all = super.parameters();
      all.put(KIND, List.of("tumbling", "sliding", "session", "session", "days", "months"));
      all.put(LATENESS, List.of(0, 2, 9));
      all.put(TIME, TIMES);
      all.put(EARLY, List.of(false, true));
      all.put(AGGREGATE, List.of("top 99", "top 3", "count", "sum", "minBy", "maxBy"));
      return all;
    }

    @Override
    Map<String, Object> needs(String parameter) {
      Map<String, Object> needs = new HashMap<>(super.needs(parameter));
      if (!parameter.equals(AGGREGATE)) {
        needs.put(AGGREGATE, "top 99"); // It shows every record of a window.
      }
      return needs;
    }

    @Override
    Stream<String> define(Stream<Event> events, Version version) {
      WindowedStream<Integer, Event> windows =
          keyed(events)
              .window(PlainWindows.of(version))
              .allowedLateness(version.duration(LATENESS));
      // Early results never become due here, but their timers are part of the state.
      return (version.is(EARLY, true) ? windows.early(Duration.ofDays(999)) : windows)
          .aggregate(
              "op",
              aggregate((String) version.get(AGGREGATE)),
              (key, window, value) ->
                  line(window.start().toEpochMilli(), window.end().toEpochMilli(), value),
              String.class);
    }

    private static Aggregate<Event, ?, ?> aggregate(String name) {
      return switch (name) {
        case "count" -> Aggregates.count();
        case "sum" -> Aggregates.sum(Event::id);
        case "minBy" -> Aggregates.minBy(Event::id, Event.class);
        case "maxBy" -> Aggregates.maxBy(Event::id, Event.class);
        default -> Aggregates.top(name.equals("top 3") ? 3 : 99, BY_ID, Event.class);
      };
    }

    private static String line(long start, long end, Object value) {
      Object shown =
          value instanceof List<?> all ? all.stream().map(e -> ((Event) e).id()).toList() : value;
      return start / 60_000 + ".." + end / 60_000 + " " + shown;
    }

    @Override
    Optional<List<String>> refusal(Version next) {
      boolean shrinks = version.is(AGGREGATE, "top 99") && next.is(AGGREGATE, "top 3");
      return super.refusal(next).or(() -> shrinks ? Optional.empty() : refused(AGGREGATE, next));
    }

    @Override
    void emit(Open window) {
      List<Event> all = window.events().stream().sorted(BY_ID).toList();
      Object value =
          switch ((String) version.get(AGGREGATE)) {
            case "count" -> all.size();
            case "sum" -> all.stream().mapToInt(Event::id).sum();
            case "minBy" -> all.get(0);
            case "maxBy" -> all.get(all.size() - 1);
            case "top 3" -> all.stream().limit(3).toList();
            default -> all;
          };
      expected.add(line(window.start(), window.end(), value));
    }
  }

  static final class Join extends Windowed {
    @Override
    List<String> classes() {
      return List.of("WindowJoin");
    }

    @Override
    Map<String, List<Object>> parameters() {
      Map<String, List<Object>> all = super.parameters();
      all.put(JoinSubjects.TYPE, JoinSubjects.TYPES);
      return all;
    }

    @Override
    Stream<String> define(Stream<Event> events, Version version) {
      return JoinSubjects.finish(
          JoinSubjects.firsts(events).join(JoinSubjects.seconds(events), PlainWindows.of(version)),
          version);
    }

    @Override
    Optional<List<String>> refusal(Version next) {
      return version.is(JoinSubjects.TYPE, "semi")
          ? refused(JoinSubjects.TYPE, next)
          : Optional.empty();
    }

    @Override
    void emit(Open window) {
      List<Event> seconds = window.events().stream().filter(one -> !one.isFirst()).toList();
      window.events().stream()
          .filter(Event::isFirst)
          .forEach(first -> expected.addAll(JoinSubjects.results(first, seconds, version)));
    }
  }
}

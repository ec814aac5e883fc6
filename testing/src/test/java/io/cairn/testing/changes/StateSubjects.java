package io.cairn.testing.changes;

import io.cairn.api.AsyncCalls;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.MapState;
import io.cairn.api.Operator;
import io.cairn.api.OperatorState;
import io.cairn.api.Output;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.api.Ttl;
import io.cairn.api.ValueState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The kinds of state, and the operators without windows that read one stream. */
final class StateSubjects {
  private static final List<Object> DURATIONS = List.of(2, 5, 11, 48);

  private StateSubjects() {}

  /** Each record reads a value and a map, and may write or remove an entry of each. */
  static final class Expiring extends Subject {
    private static final String TTL = "TTL";
    private static final int VALUE = -1;

    private final Map<List<Integer>, Written> entries = new HashMap<>();
    private long firstWatermark = Long.MIN_VALUE;

    private record Written(int id, long at) {}

    private static final class User implements KeyedOperator<Integer, Event, String> {
      private final Ttl ttl;
      private ValueState<Integer> value;
      private MapState<Integer, Integer> map;

      User(Ttl ttl) {
        this.ttl = ttl;
      }

      @Override
      public void open(KeyedContext context) {
        value = context.value("value", Integer.class, ttl);
        map = context.map("map", Integer.class, Integer.class, ttl);
      }

      @Override
      public void process(Integer key, Event event, Output<String> out) throws Exception {
        Map<Integer, Integer> all = new TreeMap<>();
        map.forEach(all::put);
        out.emit(event.id() + ": " + value.get() + " " + map.get(event.id() % 3) + " " + all);
        if (event.choice() < 5) {
          value.put(event.id());
          map.put(event.id() % 3, event.id());
        } else if (event.choice() == 5) {
          value.clear();
          map.remove(event.id() % 3);
        }
      }
    }

    @Override
    List<String> classes() {
      return List.of("TtlMapState", "TtlValueState");
    }

    @Override
    Map<String, List<Object>> parameters() {
      return Map.of(TTL, DURATIONS, TIME, TIMES);
    }

    @Override
    Stream<String> define(Stream<Event> events, Version version) {
      Ttl ttl = Ttl.of(version.duration(TTL));
      return keyed(events)
          .process(
              "op",
              () -> new User(version.isEventTime() ? ttl : ttl.processingTime()),
              String.class);
    }

    @Override
    void process(Event event) {
      Map<Integer, Integer> all = new TreeMap<>();
      entries.forEach(
          (place, entry) -> {
            if (place.get(0) == event.key()) {
              all.put(place.get(1), entry.id());
            }
          });
      Integer value = all.remove(VALUE);
      expected.add(event.id() + ": " + value + " " + all.get(event.id() % 3) + " " + all);
      for (int slot : new int[] {VALUE, event.id() % 3}) {
        if (event.choice() < 5) {
          entries.put(List.of(event.key(), slot), new Written(event.id(), now()));
        } else if (event.choice() == 5) {
          entries.remove(List.of(event.key(), slot));
        }
      }
    }

    @Override
    void advanced(long before) {
      firstWatermark = firstWatermark == Long.MIN_VALUE ? now() : firstWatermark;
      entries
          .values()
          .removeIf(
              entry ->
                  (entry.at() == Long.MIN_VALUE ? firstWatermark : entry.at()) + version.millis(TTL)
                      <= now());
    }
  }

  static final class Deduplicating extends Subject {
    private static final String WITHIN = "deduplication time";

    private final List<Event> passed = new ArrayList<>();

    @Override
    List<String> classes() {
      return List.of("Deduplication");
    }

    @Override
    Map<String, List<Object>> parameters() {
      return Map.of(WITHIN, DURATIONS, TIME, TIMES);
    }

    @Override
    Stream<String> define(Stream<Event> events, Version version) {
      return keyed(events)
          .deduplicate("op", version.duration(WITHIN))
          .map(event -> "" + event.id(), String.class);
    }

    @Override
    void process(Event event) {
      long at = timeOf(event);
      if (passed.stream()
          .noneMatch(
              one ->
                  one.key() == event.key() && Math.abs(one.at() - at) < version.millis(WITHIN))) {
        passed.add(new Event(event.id(), event.key(), at, 0));
        expected.add("" + event.id());
      }
      advanced(now());
    }

    /** A record is remembered for two intervals before the one that has the watermark. */
    @Override
    void advanced(long before) {
      long within = version.millis(WITHIN);
      passed.removeIf(one -> Math.floorDiv(one.at(), within) + 2 < Math.floorDiv(now(), within));
    }
  }

  /** Every third call hangs until the last restart, so checkpoints hold it. */
  static final class Calling extends Subject {
    private static final String KEY = "key";
    private static final String ORDER = "order";
    private static final String LIMIT = "limit";
    private static final String TIMEOUT = "timeout";

    private boolean isAnswering;

    @Override
    List<String> classes() {
      return List.of("AsyncOperator");
    }

    @Override
    Map<String, List<Object>> parameters() {
      return Map.of(
          KEY, List.of("none", "key", "id"),
          ORDER, List.of(false, true),
          LIMIT, List.of(100, 200),
          TIMEOUT, List.of(1, 2));
    }

    @Override
    Stream<String> define(Stream<Event> events, Version version) {
      AsyncCalls<Event, String> any =
          AsyncCalls.<Event, String>one(
                  event ->
                      isAnswering || event.id() % 3 > 0
                          ? CompletableFuture.completedFuture("" + event.id())
                          : new CompletableFuture<>())
              .atMost((Integer) version.get(LIMIT))
              .within(Duration.ofMillis(version.millis(TIMEOUT)));
      AsyncCalls<Event, String> calls = version.is(ORDER, true) ? any.inOrder() : any;
      return version.is(KEY, "none")
          ? events.processAsync("op", 2, () -> calls, String.class)
          : events
              .keyBy(event -> version.is(KEY, "id") ? event.id() : event.key(), Integer.class)
              .processAsync("op", 2, () -> calls, String.class);
    }

    @Override
    void process(Event event) {
      expected.add("" + event.id());
    }

    @Override
    boolean isPunctual() {
      return false;
    }

    @Override
    void finishing() {
      isAnswering = true;
    }
  }

  static final class Listing extends Subject {
    private static final String SHARING = "redistribution";

    @Override
    List<String> classes() {
      return List.of();
    }

    @Override
    Map<String, List<Object>> parameters() {
      return Map.of(SHARING, List.of((Object[]) OperatorState.Redistribution.values()));
    }

    @Override
    Stream<String> define(Stream<Event> events, Version version) {
      return events.process(
          "op",
          () ->
              new Operator<Event, String>() {
                private OperatorState<String> list;

                @Override
                public void open(TaskContext context) {
                  var sharing = (OperatorState.Redistribution) version.get(SHARING);
                  list = context.operatorState("list", String.class, sharing);
                  if (list.get().isEmpty()) {
                    list.add("element");
                  }
                }

                @Override
                public void process(Event event, Output<String> out) throws Exception {
                  out.emit(event.id() + " " + list.get().get(0));
                }
              },
          String.class);
    }

    @Override
    Optional<List<String>> refusal(Version next) {
      Object broadcast = OperatorState.Redistribution.BROADCAST;
      return version.is(SHARING, broadcast) || next.is(SHARING, broadcast)
          ? refused(SHARING, next)
          : Optional.empty();
    }

    @Override
    void process(Event event) {
      expected.add(event.id() + " element");
    }
  }
}

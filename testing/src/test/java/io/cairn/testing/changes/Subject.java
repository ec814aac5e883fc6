package io.cairn.testing.changes;

import io.cairn.api.KeyedStream;
import io.cairn.api.Stream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A built-in operator or kind of state, with its parameters and a plain model. An instance is the
 * model of one run. The model keeps everything in lists, and knows nothing of spans and panes.
 */
abstract class Subject {
  static final long HOUR = Duration.ofHours(1).toMillis();
  static final int KEYS = 3;
  static final String TIME = "time domain";
  static final List<Object> TIMES = List.of("event time", "processing time");

  /** What the operator must have emitted so far. */
  final List<String> expected = new ArrayList<>();

  /** The parameters of the running version. */
  Version version = new Version(Map.of());

  long watermark = Long.MIN_VALUE;
  long clock;

  /**
   * A record of the input.
   *
   * @param choice selects the stream of a join, or what is done with a state
   */
  record Event(int id, int key, long at, int choice) {
    boolean isFirst() {
      return choice % 2 == 0;
    }
  }

  /** A value for each parameter. */
  record Version(Map<String, Object> values) {
    Object get(String name) {
      return values.get(name);
    }

    boolean is(String name, Object value) {
      return value.equals(values.get(name));
    }

    long millis(String name) {
      return (Integer) values.get(name) * HOUR;
    }

    Duration duration(String name) {
      return Duration.ofMillis(millis(name));
    }

    boolean isEventTime() {
      return !is(TIME, "processing time");
    }
  }

  /** Returns the simple names of the classes that this subject tests. */
  abstract List<String> classes();

  /** Returns the values of each parameter. A number is a duration in hours. */
  abstract Map<String, List<Object>> parameters();

  /** Returns the values that other parameters need for this one to matter. */
  Map<String, Object> needs(String parameter) {
    return Map.of();
  }

  /** Adds the operator. Its input has timestamps if the version uses event time. */
  abstract Stream<String> define(Stream<Event> events, Version version);

  /** Returns the parameter and its two values, if the change must be refused. */
  Optional<List<String>> refusal(Version next) {
    return refused(TIME, next);
  }

  final Optional<List<String>> refused(String name, Version next) {
    return version.get(name) == null || version.is(name, next.get(name))
        ? Optional.empty()
        : Optional.of(List.of(name, "from " + version.get(name), "to " + next.get(name)));
  }

  abstract void process(Event event);

  /** Is called when the watermark or the clock has advanced from the given time. */
  void advanced(long before) {}

  /** Is called before {@link #version} changes. */
  void changing(Version next) {}

  /** Returns whether the model also knows when each result is emitted. */
  boolean isPunctual() {
    return true;
  }

  /** Is called before the last restart. */
  void finishing() {}

  final long now() {
    return version.isEventTime() ? watermark : clock;
  }

  final long timeOf(Event event) {
    return version.isEventTime() ? event.at() : clock;
  }

  static KeyedStream<Integer, Event> keyed(Stream<Event> events) {
    return events.keyBy(Event::key, Integer.class);
  }
}

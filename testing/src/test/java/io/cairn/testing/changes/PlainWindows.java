package io.cairn.testing.changes;

import io.cairn.api.Windows;
import io.cairn.testing.changes.Subject.Event;
import io.cairn.testing.changes.Subject.Version;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The windows of one key under all definitions so far. Each window has a list of its records. */
final class PlainWindows {
  static final String KIND = "kind of window";
  static final String SIZE = "window size";
  static final String STEP = "step";
  static final String ZONE = "time zone";
  static final String FIRST_DAY = "first day of the week";
  static final String LATENESS = "allowed lateness";
  private static final long NEVER = Long.MAX_VALUE;

  private final List<Definition> definitions = new ArrayList<>();
  private final boolean isJoin;

  /** The last moment of any pane with a record. A join begins no new window before it. */
  private long latestPane = Long.MIN_VALUE;

  /** A window and its records. */
  record Open(long start, long end, List<Event> events) {}

  private static final class Definition {
    private final Version version;
    private final Map<Long, Open> windows = new TreeMap<>();
    private long latest = Long.MIN_VALUE;

    /** The start of the first window that this definition does not open, and its last end. */
    private long unopened = NEVER;

    private long lastEnd = NEVER;

    Definition(Version version) {
      this.version = version;
    }

    boolean isSessions() {
      return version.is(KIND, "session");
    }

    boolean isAligned() {
      return version.is(KIND, "tumbling") || version.is(KIND, "sliding");
    }

    long step() {
      return version.millis(version.is(KIND, "sliding") ? STEP : SIZE);
    }

    long lateness() {
      return version.get(LATENESS) == null ? 0 : version.millis(LATENESS);
    }

    /** Returns the windows that contain a time, beginning with the latest. */
    List<long[]> at(long time) {
      List<long[]> found = new ArrayList<>();
      long size = version.millis(SIZE);
      if (isSessions()) {
        found.add(new long[] {time, time + size});
      } else if (isAligned()) {
        for (long start = time - Math.floorMod(time, step());
            start + size > time;
            start -= step()) {
          found.add(new long[] {start, start + size});
        }
      } else {
        found.add(period(time));
      }
      return found;
    }

    private long[] period(long time) {
      ZoneId zone = (ZoneId) version.get(ZONE);
      LocalDate first = LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
      LocalDate next = first.plusDays(1);
      if (version.is(KIND, "weeks")) {
        first = first.with(TemporalAdjusters.previousOrSame((DayOfWeek) version.get(FIRST_DAY)));
        next = first.plusWeeks(1);
      } else if (version.is(KIND, "months")) {
        first = first.withDayOfMonth(1);
        next = first.plusMonths(1);
      }
      return new long[] {
        first.atStartOfDay(zone).toEpochSecond() * 1000,
        next.atStartOfDay(zone).toEpochSecond() * 1000
      };
    }

    long paneEnd(long time) {
      long pane =
          BigInteger.valueOf(version.millis(SIZE)).gcd(BigInteger.valueOf(step())).longValue();
      return isAligned() ? time - Math.floorMod(time, pane) + pane : period(time)[1];
    }
  }

  PlainWindows(Version first, boolean isJoin) {
    this.isJoin = isJoin;
    definitions.add(new Definition(first));
  }

  static Windows of(Version version) {
    ZoneId zone = (ZoneId) version.get(ZONE);
    Windows windows =
        switch ((String) version.get(KIND)) {
          case "tumbling" -> Windows.tumbling(version.duration(SIZE));
          case "sliding" -> Windows.sliding(version.duration(SIZE), version.duration(STEP));
          case "session" -> Windows.session(version.duration(SIZE));
          case "days" -> Windows.calendarDays(zone);
          case "weeks" -> Windows.calendarWeeks(zone, (DayOfWeek) version.get(FIRST_DAY));
          default -> Windows.calendarMonths(zone);
        };
    return version.isEventTime() ? windows : windows.processingTime();
  }

  private long endsAfter(int index) {
    return index == 0 ? Long.MIN_VALUE : definitions.get(index - 1).lastEnd;
  }

  private long from(int index) {
    return index == 0 || definitions.get(index).isSessions()
        ? endsAfter(index)
        : definitions.get(index - 1).unopened;
  }

  /** Lets the windows that have begun finish, and begins a definition unless it is the same. */
  void change(Version next, long now) {
    int index = definitions.size() - 1;
    Definition old = definitions.get(index);
    if (of(old.version).toString().equals(of(next).toString())
        && old.lateness() == new Definition(next).lateness()) {
      return;
    }
    long latest = Math.max(now, isJoin ? latestPane : old.latest);
    old.unopened = from(index);
    old.lastEnd = endsAfter(index);
    if (latest != Long.MIN_VALUE && latest >= from(index)) {
      long[] last = old.at(latest).get(0);
      long end = old.isSessions() ? old.windows.keySet().stream().reduce(now, Math::max) : last[1];
      old.unopened = Math.max(old.unopened, old.isAligned() ? last[0] + old.step() : end);
      old.lastEnd = Math.max(old.lastEnd, end);
    }
    definitions.add(new Definition(next));
  }

  /** Adds a record, and returns the windows that have taken it. */
  List<Open> add(Event event, long time, long now) {
    List<Open> taken = new ArrayList<>();
    for (int index = 0; index < definitions.size(); index++) {
      Definition one = definitions.get(index);
      if (time < from(index) || time >= (one.isAligned() ? one.lastEnd : one.unopened)) {
        continue;
      }
      one.latest = Math.max(one.latest, time);
      if (one.isSessions()) {
        addToSession(index, event, one.at(time).get(0), now, taken);
        continue;
      }
      for (long[] bounds : one.at(time)) {
        long end = bounds[1];
        if (end > endsAfter(index) && end <= one.lastEnd && end + one.lateness() > now) {
          Open empty = new Open(Math.max(bounds[0], from(index)), end, new ArrayList<>());
          Open window = one.windows.computeIfAbsent(end, any -> empty);
          window.events().add(event);
          taken.add(window);
          latestPane = Math.max(latestPane, one.paneEnd(time) - 1);
        }
      }
    }
    return taken;
  }

  private void addToSession(int index, Event event, long[] own, long now, List<Open> taken) {
    Definition one = definitions.get(index);
    List<Open> touched =
        one.windows.values().stream().filter(w -> w.start() < own[1] && own[0] < w.end()).toList();
    long end = touched.stream().map(Open::end).reduce(own[1], Math::max);
    if (end + one.lateness() <= now) {
      return;
    }
    long start = touched.stream().map(Open::start).reduce(own[0], Math::min);
    List<Event> events = new ArrayList<>(List.of(event));
    List<Definition> later = definitions.subList(index + 1, definitions.size());
    boolean merges = later.stream().allMatch(Definition::isSessions);
    for (Definition other : merges ? later : List.<Definition>of()) {
      for (Open next : List.copyOf(other.windows.values())) {
        if (next.start() < end) {
          end = Math.max(end, next.end());
          events.addAll(other.windows.remove(next.end()).events());
          other.latest = other.windows.isEmpty() ? Long.MIN_VALUE : other.latest;
        }
      }
    }
    Open session = new Open(start, end, events);
    touched.forEach(old -> session.events().addAll(one.windows.remove(old.end()).events()));
    one.windows.put(end, session);
    taken.add(session);
    if (merges
        || (now < one.unopened
            && later.stream().allMatch(other -> other.latest == Long.MIN_VALUE))) {
      for (Definition ended : definitions.subList(index, definitions.size() - 1)) {
        ended.unopened = Math.max(ended.unopened, end);
        ended.lastEnd = Math.max(ended.lastEnd, end);
      }
    }
  }

  /** Returns the windows that end when time advances, and forgets those that are over. */
  List<Open> advance(long before, long now) {
    List<Open> ended = new ArrayList<>();
    for (Definition one : definitions) {
      one.windows.values().stream()
          .filter(w -> before < w.end() && w.end() <= now)
          .forEach(ended::add);
      one.windows.values().removeIf(window -> window.end() + one.lateness() <= now);
    }
    ended.sort(Comparator.comparingLong(Open::end));
    return ended;
  }
}

package io.cairn.simulation;

import io.cairn.api.JoinedStreams;
import io.cairn.api.KeyedStream;
import io.cairn.api.Windows;
import io.cairn.simulation.JoinWalk.Met;
import io.cairn.simulation.JoinWalk.Thing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Two random streams, and what plain loops say of how they join. A record that is older than it may
 * be can be joined or late, as the order of reading has it; for all others there is one answer.
 */
final class PlainJoins {
  /** So much older than the newest one of its split a record may be. */
  static final long LATENESS = 50_000;

  private static final int SPLITS = 2;
  private static final int KEYS = 4;
  private static final int THINGS = 100;

  private final Kind kind;

  /** Of a window, 0 where there is none. */
  private final long size;

  private final long step;
  private final long from;
  private final long to;
  private final boolean all;
  private final List<List<List<Thing>>> streams = new ArrayList<>();

  /** Of two versions of a row from one moment either may count, so there are none such. */
  private final Set<Long> moments = new HashSet<>();

  enum Kind {
    WITHIN,
    /** Of one stream with itself, which happened before. */
    WITH_ITSELF,
    WINDOW,
    AS_OF
  }

  PlainJoins(Random random) {
    kind = Kind.values()[random.nextInt(Kind.values().length)];
    step = 1_000L * (10 + random.nextInt(40));
    size = step * (1 + random.nextInt(3));
    from = 1_000L * (kind == Kind.WITH_ITSELF ? 1 + random.nextInt(20) : random.nextInt(60) - 30);
    to = from + 1_000L * random.nextInt(60);
    all = random.nextBoolean();
    boolean someLate = kind != Kind.AS_OF && random.nextBoolean();
    long[] next = {0};
    for (int stream = 0; stream < 2; stream++) {
      List<List<Thing>> splits = new ArrayList<>();
      for (int split = 0; split < SPLITS; split++) {
        splits.add(split(random, someLate, next));
      }
      streams.add(splits);
    }
  }

  private List<Thing> split(Random random, boolean someLate, long[] next) {
    List<Thing> things = new ArrayList<>();
    long newest = 1_000L * random.nextInt(200);
    for (int i = 0; i < THINGS; i++) {
      boolean old = someLate && random.nextInt(20) == 0;
      long at = newest - random.nextInt((int) LATENESS + 1) - (old ? random.nextInt(300_000) : 0);
      if (random.nextBoolean()) {
        newest += random.nextInt(20_000);
        at = newest;
      }
      while (kind == Kind.AS_OF && next[0] >= SPLITS * THINGS && !moments.add(at)) {
        at++;
        newest = Math.max(newest, at);
      }
      things.add(new Thing(next[0]++, random.nextInt(KEYS), at, at >= newest - LATENESS));
    }
    return things;
  }

  /** The splits of the first stream, or of the second. */
  List<List<Thing>> splits(int stream) {
    return streams.get(kind == Kind.WITH_ITSELF ? 0 : stream);
  }

  boolean isWithItself() {
    return kind == Kind.WITH_ITSELF;
  }

  boolean isAll() {
    return all;
  }

  JoinedStreams<Long, Thing, Thing> join(
      KeyedStream<Long, Thing> firsts, KeyedStream<Long, Thing> seconds) {
    return switch (kind) {
      case WITHIN, WITH_ITSELF ->
          firsts.join(seconds, Duration.ofMillis(from), Duration.ofMillis(to));
      case WINDOW ->
          firsts.join(seconds, Windows.sliding(Duration.ofMillis(size), Duration.ofMillis(step)));
      case AS_OF -> firsts.asOf(seconds);
    };
  }

  void check(List<Met> found) {
    Map<Met, Integer> times = new HashMap<>();
    found.forEach(met -> times.merge(met, 1, Integer::sum));
    for (Thing first : splits(0).stream().flatMap(List::stream).toList()) {
      boolean alone = true;
      for (Thing second : splits(1).stream().flatMap(List::stream).toList()) {
        int expected = first.key() == second.key() ? meetings(first, second) : 0;
        int there = times.getOrDefault(new Met(first.number(), second.number()), 0);
        boolean certain = first.inTime() && second.inTime();
        Violation.unless(
            there == expected || (!certain && there < expected),
            "%s and %s met %d times, not %d",
            first,
            second,
            there,
            expected);
        alone &= expected == 0;
      }
      int lone = times.getOrDefault(new Met(first.number(), Met.NOBODY), 0);
      if (first.inTime() && alone && all) {
        Violation.unless(lone > 0, "%s was alone, which nobody said", first);
      }
    }
  }

  /** How often two records of a key belong together. */
  private int meetings(Thing first, Thing second) {
    long later = second.at() - first.at();
    return switch (kind) {
      case WITHIN, WITH_ITSELF -> later >= from && later <= to ? 1 : 0;
      case WINDOW -> {
        int windows = 0;
        long last = Math.floorDiv(first.at(), step) * step;
        for (long start = last; start > first.at() - size; start -= step) {
          windows += second.at() >= start && second.at() < start + size ? 1 : 0;
        }
        yield windows;
      }
      case AS_OF -> isNewest(first, second) ? 1 : 0;
    };
  }

  private boolean isNewest(Thing first, Thing second) {
    return second.at() <= first.at()
        && splits(1).stream()
            .flatMap(List::stream)
            .noneMatch(
                other ->
                    other.key() == second.key()
                        && other.at() <= first.at()
                        && other.at() > second.at());
  }
}

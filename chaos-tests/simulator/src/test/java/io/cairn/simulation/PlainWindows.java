package io.cairn.simulation;

import io.cairn.api.Windows;
import io.cairn.simulation.WindowWalk.Click;
import io.cairn.simulation.WindowWalk.Visit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A random input, and what a plain loop says of its windows. A record that is older than it may be
 * can be in its window or late, as the order of reading has it; but it is never lost, and all
 * others are where they belong.
 */
final class PlainWindows {
  /** So much older than the newest one of its split a record may be. */
  static final long LATENESS = 50;

  private static final int KEYS = 5;
  private static final int CLICKS = 150;

  private final long size;

  /** 0: sessions. */
  private final long step;

  private final long lateForMillis;
  private final List<List<Click>> splits = new ArrayList<>();

  /** Records that nobody may call late. */
  private final Set<Long> inTime = new HashSet<>();

  private final Map<Long, Click> all = new TreeMap<>();

  private PlainWindows(long size, long step, long lateForMillis) {
    this.size = size;
    this.step = step;
    this.lateForMillis = lateForMillis;
  }

  static PlainWindows random(Random random, int splits) {
    long step = 20L * random.nextInt(5);
    long size = step == 0 ? 30 + random.nextInt(100) : step * (1 + random.nextInt(3)) + 10;
    PlainWindows made =
        new PlainWindows(size, step, step > 0 && random.nextBoolean() ? random.nextInt(80) : 0);
    boolean someLate = random.nextBoolean();
    for (int split = 0; split < splits; split++) {
      made.splits.add(made.split(random, someLate));
    }
    return made;
  }

  private List<Click> split(Random random, boolean someLate) {
    List<Click> clicks = new ArrayList<>();
    long newest = random.nextInt(200);
    for (int i = 0; i < CLICKS; i++) {
      boolean old = someLate && random.nextInt(20) == 0;
      long at = newest - random.nextInt((int) LATENESS + 1) - (old ? random.nextInt(300) : 0);
      if (random.nextBoolean()) {
        newest += random.nextInt(20);
        at = newest;
      }
      Click click = new Click(all.size(), random.nextInt(KEYS), at);
      all.put(click.number(), click);
      clicks.add(click);
      if (at >= newest - LATENESS) {
        inTime.add(click.number());
      }
    }
    return clicks;
  }

  List<List<Click>> splits() {
    return splits;
  }

  long lateForMillis() {
    return lateForMillis;
  }

  Windows windows() {
    return step == 0
        ? Windows.session(Duration.ofMillis(size))
        : Windows.sliding(Duration.ofMillis(size), Duration.ofMillis(step));
  }

  void check(List<Visit> visits, List<Click> late) {
    Set<Long> tooLate = new TreeSet<>();
    for (Click click : late) {
      Violation.unless(tooLate.add(click.number()), "%s is late twice", click);
      Violation.unless(!inTime.contains(click.number()), "%s is called late", click);
    }
    Map<String, Set<Long>> found = new TreeMap<>();
    for (Visit visit : visits) {
      Set<Long> numbers = new TreeSet<>(visit.numbers());
      String window = visit.key() + "@" + visit.start() + (step == 0 ? "-" + visit.end() : "");
      Violation.unless(numbers.size() == visit.numbers().size(), "a record is in %s twice", visit);
      Set<Long> before = found.put(window, numbers);
      Violation.unless(
          before == null || (lateForMillis > 0 && numbers.size() > before.size()),
          "%s was said before, with %s",
          visit,
          before);
    }
    if (step == 0) {
      checkSessions(visits, tooLate);
    } else {
      checkFixed(found, tooLate);
    }
  }

  private void checkFixed(Map<String, Set<Long>> found, Set<Long> tooLate) {
    Map<String, Set<Long>> expected = new HashMap<>();
    for (Click click : all.values()) {
      boolean somewhere = tooLate.contains(click.number());
      long first = Math.floorDiv(click.at(), step) * step;
      for (long start = first; start > click.at() - size; start -= step) {
        String window = click.key() + "@" + start;
        expected.computeIfAbsent(window, w -> new TreeSet<>()).add(click.number());
        boolean there = found.getOrDefault(window, Set.of()).contains(click.number());
        Violation.unless(
            there || !inTime.contains(click.number()), "%s is missing in %s", click, window);
        somewhere |= there;
      }
      Violation.unless(somewhere, "%s has vanished", click);
    }
    found.forEach(
        (window, numbers) ->
            Violation.unless(
                expected.getOrDefault(window, Set.of()).containsAll(numbers),
                "%s has %s",
                window,
                numbers));
  }

  private void checkSessions(List<Visit> visits, Set<Long> tooLate) {
    Set<Long> seen = new TreeSet<>(tooLate);
    for (Visit visit : visits) {
      List<Click> clicks =
          visit.numbers().stream().map(all::get).sorted(Comparator.comparing(Click::at)).toList();
      long end = Long.MIN_VALUE;
      for (Click click : clicks) {
        Violation.unless(seen.add(click.number()), "%s is in %s and elsewhere", click, visit);
        Violation.unless(
            click.key() == visit.key() && (end == Long.MIN_VALUE || click.at() < end),
            "%s does not belong in %s",
            click,
            visit);
        end = click.at() + size;
      }
      Violation.unless(
          clicks.get(0).at() == visit.start() && end == visit.end(), "%s has %s", visit, clicks);
    }
    Violation.unless(seen.size() == all.size(), "%d of %d are left", seen.size(), all.size());
    if (inTime.size() == all.size()) {
      Violation.unless(visits.size() == sessions(), "%d, not %d", visits.size(), sessions());
    }
  }

  private int sessions() {
    int count = 0;
    Map<Long, Long> ends = new HashMap<>();
    for (Click click : all.values().stream().sorted(Comparator.comparing(Click::at)).toList()) {
      Long end = ends.put(click.key(), click.at() + size);
      count += end == null || click.at() >= end ? 1 : 0;
    }
    return count;
  }
}

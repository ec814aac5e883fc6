package io.cairn.chaos.gray;

import io.cairn.chaos.check.Verdict;
import io.cairn.process.history.HistoryEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Collects what the rounds have observed, and judges it. This class is not thread-safe. */
public final class GrayChecks {
  /** The cluster may act for this long after a healing, on the evidence from before it. */
  private static final long AFTERMATH_MILLIS = 10_000;

  /** The invariants that this suite adds to those of every chaos run. */
  enum Invariant {
    HIT("every fault took effect"),
    OUTPUT("the jobs commit new output while a member is sick"),
    COMMANDS("commands are answered while a member is sick"),
    RECOVERY("all members serve and the jobs commit after each healing"),
    NO_RESTART("a sick leader restarts no task"),
    NEVER_FAILED("no job is FAILED"),
    PROCESSES("no process ends, except a coordinator with a sick disk"),
    EXCLUSIONS("no healthy agent is excluded"),
    HANDOVERS("no healthy leader hands over for sickness"),
    READMISSION("each exclusion ends after the healing");

    private final String text;

    Invariant(String text) {
      this.text = text;
    }
  }

  private record Illness(String member, long fromMillis, long untilMillis) {}

  private record Timing(long outputMillis, long pauseMillis) {}

  private final Map<Invariant, Long> examined = new EnumMap<>(Invariant.class);
  private final Map<Invariant, List<String>> violations = new EnumMap<>(Invariant.class);
  private final List<Illness> illnesses = new ArrayList<>();
  private final Map<String, List<Timing>> timings = new TreeMap<>();
  private final Consumer<String> progress;

  /** Creates a collector that reports each violation at once. */
  public GrayChecks(Consumer<String> progress) {
    this.progress = progress;
  }

  void check(Invariant invariant, boolean holds, String otherwise) {
    examined.merge(invariant, 1L, Long::sum);
    if (!holds) {
      violations.computeIfAbsent(invariant, none -> new ArrayList<>()).add(otherwise);
      progress.accept("VIOLATION: " + invariant.text + ": " + otherwise);
    }
  }

  void wasSick(String member, long fromMillis, long healedMillis) {
    illnesses.add(new Illness(member, fromMillis, healedMillis + AFTERMATH_MILLIS));
  }

  void measured(String fault, long outputMillis, long pauseMillis) {
    timings
        .computeIfAbsent(fault, none -> new ArrayList<>())
        .add(new Timing(outputMillis, pauseMillis));
  }

  /** Checks that each exclusion and each handover in the histories concerns a sick member. */
  public void read(Collection<List<HistoryEvent>> coordinators) {
    Set<String> seen = new HashSet<>();
    for (HistoryEvent event :
        coordinators.stream()
            .flatMap(List::stream)
            .sorted(Comparator.comparingLong(HistoryEvent::at))
            .toList()) {
      if (event.kind().equals("sick-leader")) {
        requireSick(Invariant.HANDOVERS, event.node(), event.at(), event.fields().toString());
      } else if (event.kind().equals("agent-excluded")
          // A replica that was away records the same log entry later than the others.
          && seen.add(event.text("agent") + " " + event.number("index"))) {
        requireSick(
            Invariant.EXCLUSIONS, event.text("agent"), event.at(), event.fields().toString());
      }
    }
  }

  void requireSick(Invariant invariant, String member, long atMillis, String action) {
    boolean sick =
        illnesses.stream()
            .filter(one -> one.member().equals(member))
            .anyMatch(one -> one.fromMillis() <= atMillis && atMillis <= one.untilMillis());
    check(
        invariant,
        sick,
        member + " was healthy at " + Instant.ofEpochMilli(atMillis) + ": " + action);
  }

  /** Returns a verdict for each invariant. */
  public List<Verdict> verdicts() {
    return Stream.of(Invariant.values())
        .map(
            one ->
                Verdict.of(
                    one.text,
                    examined.getOrDefault(one, 0L),
                    violations.getOrDefault(one, List.of())))
        .toList();
  }

  /** Returns the lines of a table with the time from each fault to new committed output. */
  public List<String> table() {
    List<String> lines = new ArrayList<>();
    timings.forEach(
        (fault, all) -> {
          long[] sorted = all.stream().mapToLong(Timing::outputMillis).sorted().toArray();
          int count = sorted.length;
          long pause = all.stream().mapToLong(Timing::pauseMillis).max().orElseThrow();
          lines.add(
              row(
                  fault,
                  Integer.toString(count),
                  seconds((sorted[(count - 1) / 2] + sorted[count / 2]) / 2),
                  seconds(sorted[count - 1]),
                  seconds(pause)));
        });
    if (!lines.isEmpty()) {
      lines.add(
          0,
          row(
              "from the fault to new committed output",
              "count",
              "median",
              "maximum",
              "longest pause"));
    }
    return lines;
  }

  private static String row(
      String fault, String count, String median, String maximum, String pause) {
    return "%-44s %5s %8s %8s %14s".formatted(fault, count, median, maximum, pause);
  }

  static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1_000.0);
  }
}

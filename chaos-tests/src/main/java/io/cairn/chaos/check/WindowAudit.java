package io.cairn.chaos.check;

import io.cairn.chaos.faults.servers.EventWriter.Sent;
import io.cairn.chaos.faults.servers.FaultyServer.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Computes the results of tumbling windows directly from the input events, and compares them with
 * the results that a job has delivered to a server (Kafka or PostgreSQL). Each event must appear
 * exactly once, either in its window or in the job's side output for late events. An event may be
 * late only if the Kafka broker stored it more than the allowed delay after its event time. This
 * class is immutable.
 */
public final class WindowAudit {
  /** One lost checkpoint causes hundreds of differences, so only the first few are reported. */
  private static final int MAX_REPORTED = 20;

  private record Slot(String key, long startMillis) {}

  private final Map<Slot, Result> expected = new LinkedHashMap<>();
  private final List<String> wronglyLate = new ArrayList<>();
  private final int events;
  private final int late;
  private final long delayed;

  /**
   * Computes the expected results.
   *
   * @param lateNumbers the numbers of the events in the job's late output
   */
  public WindowAudit(
      List<Sent> sent, List<Long> lateNumbers, Duration window, Duration allowedDelay) {
    this.events = sent.size();
    this.late = lateNumbers.size();
    this.delayed = sent.stream().filter(event -> !isPunctual(event, allowedDelay)).count();
    Set<Long> unmatched = new HashSet<>();
    for (long number : lateNumbers) {
      if (!unmatched.add(number)) {
        wronglyLate.add("event " + number + " is in the late output twice");
      }
    }
    for (Sent event : sent) {
      if (!unmatched.remove(event.number())) {
        long start = event.atMillis() - Math.floorMod(event.atMillis(), window.toMillis());
        expected.merge(
            new Slot(event.key(), start),
            new Result(event.key(), start, 1, event.number()),
            (a, b) -> new Result(a.key(), start, a.count() + b.count(), a.sum() + b.sum()));
      } else if (isPunctual(event, allowedDelay)) {
        wronglyLate.add(event + " was punctual, but is in the late output");
      }
    }
    unmatched.forEach(number -> wronglyLate.add("the late event " + number + " was never sent"));
  }

  private static boolean isPunctual(Sent event, Duration allowedDelay) {
    return event.storedMillis() - event.atMillis() <= allowedDelay.toMillis();
  }

  /**
   * Returns how many results each server must have. A result that the server refuses becomes a dead
   * letter, and is included in this number.
   */
  public int windows() {
    return expected.size();
  }

  /**
   * Checks that the late output has no duplicate, no unknown event and no event that was on time.
   */
  public Verdict punctual() {
    return Verdict.of("no punctual record is late", events, first(wronglyLate))
        .with(delayed + " reached the broker after their allowed delay, " + late + " were late");
  }

  /**
   * Checks the results and the dead letters of one server.
   *
   * @param refusedPrefix the key prefix of the results that the server refuses; exactly these
   *     results must be dead letters
   */
  public Verdict exact(
      String store, String refusedPrefix, List<Result> results, List<Result> deadLetters) {
    Map<Slot, Result> accepted = new LinkedHashMap<>();
    Map<Slot, Result> refused = new LinkedHashMap<>();
    expected.forEach(
        (slot, result) ->
            (slot.key().startsWith(refusedPrefix) ? refused : accepted).put(slot, result));
    List<String> wrong = new ArrayList<>(differences("result", accepted, results));
    wrong.addAll(differences("dead letter", refused, deadLetters));
    return Verdict.of("exact output in " + store, results.size(), first(wrong))
        .with(deadLetters.size() + " dead letters for " + refused.size() + " refused results");
  }

  private static List<String> differences(String what, Map<Slot, Result> want, List<Result> have) {
    List<String> wrong = new ArrayList<>();
    Set<Slot> seen = new HashSet<>();
    for (Result result : have) {
      Slot slot = new Slot(result.key(), result.startMillis());
      Result right = want.get(slot);
      if (!seen.add(slot)) {
        wrong.add("a %s is there twice: %s".formatted(what, result));
      } else if (right == null) {
        wrong.add("a %s should not be there: %s".formatted(what, result));
      } else if (!right.equals(result)) {
        wrong.add("a %s is %s, and should be %s".formatted(what, result, right));
      }
    }
    want.forEach(
        (slot, result) -> {
          if (!seen.contains(slot)) {
            wrong.add("a %s is missing: %s".formatted(what, result));
          }
        });
    return wrong;
  }

  private static List<String> first(List<String> all) {
    List<String> shown = new ArrayList<>(all.subList(0, Math.min(MAX_REPORTED, all.size())));
    if (all.size() > shown.size()) {
      shown.add("and " + (all.size() - shown.size()) + " more");
    }
    return shown;
  }
}

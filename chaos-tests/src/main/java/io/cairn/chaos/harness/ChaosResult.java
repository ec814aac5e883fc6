package io.cairn.chaos.harness;

import io.cairn.chaos.check.Round;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.cluster.RunHistory;
import io.cairn.process.history.HistoryEvent;
import java.util.List;
import java.util.Map;

/**
 * The result of a chaos run. The record is effectively immutable, because nothing writes to {@code
 * runHistory} after the run has ended.
 *
 * @param faultsHit how often each fault took effect; 0 for a requested fault that never did
 * @param histories the events that each coordinator recorded, keyed by the coordinator's name
 * @param millis the duration of the run
 */
public record ChaosResult(
    ChaosOptions options,
    List<Round> rounds,
    List<Verdict> verdicts,
    Map<String, Integer> faultsHit,
    Map<String, List<HistoryEvent>> histories,
    RunHistory runHistory,
    long millis) {
  public ChaosResult {
    rounds = List.copyOf(rounds);
    verdicts = List.copyOf(verdicts);
  }

  /** Returns the total number of violations of all invariants. */
  public int violations() {
    return verdicts.stream().mapToInt(verdict -> verdict.violations().size()).sum();
  }

  /** Describes the first violation, or returns an empty string if there is none. */
  public String first() {
    return first(verdicts);
  }

  static String first(List<Verdict> verdicts) {
    return verdicts.stream()
        .filter(verdict -> !verdict.holds())
        .map(verdict -> "BROKEN: " + verdict.invariant() + ": " + verdict.violations().get(0))
        .findFirst()
        .orElse("");
  }
}

package io.cairn.chaos.check;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks that every job completes another checkpoint within a time limit after a fault is healed.
 */
public final class Liveness {
  private Liveness() {}

  /**
   * Checks all rounds of a chaos run. Each round injects one fault and heals it. A round is checked
   * even if its fault did not take effect.
   */
  public static Verdict judge(List<Round> rounds, long boundMillis) {
    List<String> violations = new ArrayList<>();
    long longest = 0;
    for (Round round : rounds) {
      long took = round.recovered() - round.healed();
      longest = Math.max(longest, took);
      if (round.recovered() < 0) {
        violations.add(
            "round %d, %s: not every job completed a checkpoint within %d s after healing"
                .formatted(round.number(), round.nemesis(), boundMillis / 1_000));
      } else if (took > boundMillis) {
        violations.add(
            "round %d, %s: %d ms until every job had completed a checkpoint; the limit is %d ms"
                .formatted(round.number(), round.nemesis(), took, boundMillis));
      }
    }
    return Verdict.of("progress after every fault", rounds.size(), violations)
        .with("at most " + longest + " ms");
  }
}

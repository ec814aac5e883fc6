package io.cairn.chaos.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks that every requested fault took effect at least once. */
public final class FaultsHit {
  private FaultsHit() {}

  /**
   * Returns how often each fault took effect, alone or in a combination. A requested fault that
   * never took effect has the count 0.
   */
  public static Map<String, Integer> count(List<String> asked, List<Round> rounds) {
    Map<String, Integer> hits = new TreeMap<>();
    asked.forEach(name -> hits.put(name, 0));
    for (Round round : rounds) {
      if (round.hit()) {
        hits.merge(round.nemesis(), 1, Integer::sum);
        parts(round.nemesis()).forEach(part -> hits.merge(part, 1, Integer::sum));
      }
    }
    return hits;
  }

  /**
   * Returns the faults in a combination such as {@code A+B}, or an empty list for a single fault.
   */
  private static List<String> parts(String nemesis) {
    return nemesis.contains("+") ? List.of(nemesis.split("\\+", -1)) : List.of();
  }

  public static Verdict judge(List<String> asked, List<Round> rounds) {
    List<String> violations = new ArrayList<>();
    Map<String, Integer> hits = count(asked, rounds);
    hits.forEach(
        (name, times) -> {
          if (times == 0) {
            violations.add(name + " was asked for and never hit");
          }
        });
    return Verdict.of("every fault was hit", hits.size(), violations);
  }
}

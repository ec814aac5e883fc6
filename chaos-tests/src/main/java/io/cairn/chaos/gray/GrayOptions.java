package io.cairn.chaos.gray;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The options of a run of the suite. The run consists of passes, each of which has every fault
 * once.
 *
 * @param nemeses the rounds of a pass, in order; if empty, a pass has all sicknesses and some pairs
 * @param minutes the time after which no further round starts, or 0 for no limit
 * @param rounds the number of rounds, or 0 for no limit; a run without any limit has one pass
 * @param holdMinutes how long a fault lasts that makes nobody sick
 * @param lifts whether most exclusions are lifted by command, instead of waiting for their end
 * @param keep the directory for the logs and the histories
 */
public record GrayOptions(
    List<String> nemeses,
    double minutes,
    int rounds,
    double holdMinutes,
    boolean lifts,
    long seed,
    Path keep) {
  /**
   * The first passes have only one pair, so that each median has three values within 30 minutes.
   */
  private static final int SHORT_PASSES = 3;

  private static final int PAIRS_OF_LATER_PASS = 13;

  /**
   * Throws an {@link IllegalArgumentException} with a line for the user if an option is invalid.
   */
  public GrayOptions {
    nemeses = List.copyOf(nemeses);
    nemeses.forEach(GrayFault::parse);
    if (!(minutes >= 0 && rounds >= 0 && holdMinutes >= 0)) {
      throw new IllegalArgumentException(
          "--minutes, --rounds and --hold-minutes must be 0 or more");
    }
  }

  /** Returns the rounds of a pass. The first pass has the number 0. */
  List<String> pass(int number, Random random) {
    if (!nemeses.isEmpty()) {
      return nemeses;
    }
    List<String> pairs = new ArrayList<>();
    for (GrayFault first : GrayFault.sicknesses()) {
      GrayFault.sicknesses().stream()
          .filter(second -> first.compareTo(second) < 0 && first.pairsWith(second))
          .forEach(second -> pairs.add(first + "+" + second));
    }
    Collections.shuffle(pairs, random);
    List<String> all =
        new ArrayList<>(pairs.subList(0, number < SHORT_PASSES ? 1 : PAIRS_OF_LATER_PASS));
    GrayFault.sicknesses().forEach(one -> all.add(one.toString()));
    Collections.shuffle(all, random);
    return all;
  }

  /** Returns the arguments of {@code bin/chaos} that repeat this run. */
  public List<String> arguments() {
    String line =
        "--suite gray"
            + (nemeses.isEmpty() ? "" : " --nemesis " + String.join(",", nemeses))
            + (minutes > 0 ? " --minutes " + minutes : "")
            + (rounds > 0 ? " --rounds " + rounds : "")
            + (lifts ? "" : " --exclusions wait")
            + " --hold-minutes %s --seed %d".formatted(holdMinutes, seed);
    return List.of(line.split(" ", -1));
  }
}

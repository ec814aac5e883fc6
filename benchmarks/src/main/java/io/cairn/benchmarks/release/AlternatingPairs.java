package io.cairn.benchmarks.release;

import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Worker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The rates of two variants of a job, measured in pairs of runs. The variant called {@code older}
 * is the baseline, and the one called {@code present} is compared with it. The variants take turns
 * running first, so that neither benefits if the machine gets faster or slower over time.
 */
record AlternatingPairs(List<Pair> pairs) {
  /**
   * Each variant runs in its own process, which is restarted after this many pairs. Each JVM
   * compiles the same code a little differently, and using several JVMs averages that out.
   */
  private static final int PAIRS_PER_PROCESS = 6;

  /** The number of warm-up runs in each process. */
  private static final int WARM_UP = 2;

  /**
   * One variant, given as the command that starts a {@link Worker} and the request to send to that
   * worker.
   */
  record Side(List<String> command, String request) {}

  /** The rates of two consecutive runs, one of each variant. */
  record Pair(double older, double present) {}

  static AlternatingPairs measure(String name, Side older, Side present, int rounds, Path work)
      throws IOException {
    List<Pair> pairs = new ArrayList<>();
    while (pairs.size() < rounds) {
      try (Worker before = new Worker(older.command(), work.resolve("old.log"));
          Worker now = new Worker(present.command(), work.resolve("new.log"))) {
        for (int turn = -WARM_UP; turn < PAIRS_PER_PROCESS && pairs.size() < rounds; turn++) {
          boolean olderFirst = turn % 2 == 0;
          double first = olderFirst ? before.run(older.request()) : now.run(present.request());
          double second = olderFirst ? now.run(present.request()) : before.run(older.request());
          if (turn >= 0) {
            Pair pair = olderFirst ? new Pair(first, second) : new Pair(second, first);
            pairs.add(pair);
            System.err.println(name + " " + pair);
          }
        }
      }
    }
    return new AlternatingPairs(List.copyOf(pairs));
  }

  /** Returns the median, over all pairs, of the present rate divided by the older rate. */
  double medianRatio() {
    return Contender.median(pairs.stream().map(pair -> pair.present() / pair.older()).toList());
  }
}

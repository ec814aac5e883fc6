package io.cairn.benchmarks.sqlcluster;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Target;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the runs of {@link SqlComparison}. This class is not thread-safe. */
final class SqlResults {
  static final String HEADER =
      "query setup           events  seconds  events/s  cores  checkpoints  state, MB";

  /**
   * The results of these queries differ between two runs on Flink itself, so they cannot be
   * compared. Query 12 depends on the clock, and query 9 on the order in which bids arrive.
   */
  private static final Set<Integer> NOT_REPEATABLE = Set.of(9, 12);

  private final SortedMap<Integer, Map<Setup, List<SqlRun>>> queries = new TreeMap<>();

  static String line(int query, Setup setup, SqlRun run) {
    return String.format(
        Locale.ROOT,
        "q%-4d %-13s %8d %8.1f %9.0f %6.2f %12d %10d",
        query,
        setup,
        run.events(),
        run.millis() / 1e3,
        run.perSecond(),
        (double) run.processorMillis() / run.millis(),
        run.checkpoints(),
        run.stateBytes() / 1_000_000);
  }

  /**
   * Adds the runs of a query.
   *
   * @throws IllegalStateException if their results differ
   */
  void add(int query, Map<Setup, List<SqlRun>> runs) {
    long outputs =
        runs.values().stream().flatMap(List::stream).map(SqlRun::output).distinct().count();
    if (outputs > 1 && !NOT_REPEATABLE.contains(query)) {
      throw new IllegalStateException("the results of query " + query + " differ: " + runs);
    }
    queries.put(query, runs);
  }

  /** Reports each ratio whose setups have run. */
  void addTo(BenchReport report, SqlSizes sizes) {
    if (sizes == SqlSizes.LARGE) {
      Setup[] onDisk = {Setup.FLINK_TUNED, Setup.FLINK_FORST};
      add(report, "copiesOverTheBetterOnDisk", Target.atLeast(2), Setup.CAIRN_COPIES, onDisk);
      add(report, "olderCopiesOverTheBetterOnDisk", null, Setup.OLDER_COPIES, onDisk);
    } else {
      add(
          report,
          "copiesOverRocksDb",
          Target.atLeast(1.8),
          Setup.CAIRN_COPIES,
          Setup.FLINK_ROCKSDB);
      add(report, "copiesOverTunedRocksDb", null, Setup.CAIRN_COPIES, Setup.FLINK_TUNED);
      add(report, "heapOverFlinksHeap", Target.atLeast(0.95), Setup.CAIRN_HEAP, Setup.FLINK_HEAP);
      add(report, "heapOverCopies", null, Setup.CAIRN_HEAP, Setup.CAIRN_COPIES);
      add(report, "copiesOverOlder", Target.atLeast(0.95), Setup.CAIRN_COPIES, Setup.OLDER_COPIES);
      add(report, "olderCopiesOverRocksDb", null, Setup.OLDER_COPIES, Setup.FLINK_ROCKSDB);
      add(report, "olderCopiesOverTunedRocksDb", null, Setup.OLDER_COPIES, Setup.FLINK_TUNED);
      add(report, "olderHeapOverFlinksHeap", null, Setup.OLDER_HEAP, Setup.FLINK_HEAP);
      add(report, "olderHeapOverCopies", null, Setup.OLDER_HEAP, Setup.OLDER_COPIES);
    }
    int fewest =
        queries.values().stream()
            .flatMap(runs -> runs.values().stream())
            .flatMap(List::stream)
            .mapToInt(SqlRun::checkpoints)
            .min()
            .orElse(0);
    report.metric("fewestCheckpoints", fewest, Target.atLeast(SqlComparison.LEAST_CHECKPOINTS));
    queries.forEach((query, runs) -> report.detail("q" + query, runs));
  }

  private void add(
      BenchReport report, String name, @Nullable Target target, Setup own, Setup... peers) {
    double ratio = ratio(own, peers);
    if (!Double.isNaN(ratio)) {
      report.metric(name, ratio, target);
      report.range(name, ratioInEachRound(own, peers));
    }
  }

  List<Double> ratioInEachRound(Setup own, Setup... peers) {
    int rounds = queries.values().iterator().next().getOrDefault(own, List.of()).size();
    return IntStream.range(0, rounds)
        .mapToObj(round -> ratio(runs -> runs.subList(round, round + 1), own, peers))
        .toList();
  }

  /**
   * Returns the geometric mean of a setup's speed over that of the fastest peer in each query, or
   * NaN if one of them has not run.
   */
  double ratio(Setup own, Setup... peers) {
    return ratio(UnaryOperator.identity(), own, peers);
  }

  private double ratio(UnaryOperator<List<SqlRun>> counted, Setup own, Setup... peers) {
    double logarithms = 0;
    for (Map<Setup, List<SqlRun>> runs : queries.values()) {
      ToDoubleFunction<Setup> speed = setup -> speed(runs.get(setup), counted);
      double best = Stream.of(peers).mapToDouble(speed).max().orElseThrow();
      logarithms += Math.log(speed.applyAsDouble(own) / best);
    }
    return Math.exp(logarithms / queries.size());
  }

  private static double speed(@Nullable List<SqlRun> runs, UnaryOperator<List<SqlRun>> counted) {
    return runs == null
        ? Double.NaN
        : Contender.median(counted.apply(runs).stream().map(SqlRun::perSecond).toList());
  }
}

package io.cairn.benchmarks.nexmark;

import io.cairn.benchmarks.nexmark.SqlComparison.Engine;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Target;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Compares the runs of {@link SqlComparison}. In every ratio, a value above 1 means that Cairn is
 * better. This class is not thread-safe.
 */
final class SqlResults {
  static final String HEADER =
      """
            thousand events/s      Cairn over RocksDB  Cairn over heap   checkpoints
      query RocksDB   heap  Cairn    speed processor   speed processor   Rocks/heap/Cairn\
      """;

  private static final Target MEAN_OVER_ROCKSDB = Target.atLeast(2.2);
  private static final Target MEAN_OVER_HEAP = Target.atLeast(1);
  private static final Target LOWEST_OVER_HEAP = Target.atLeast(0.8);

  private final SortedMap<Integer, Map<Engine, List<Run>>> queries = new TreeMap<>();

  /**
   * One run of a query.
   *
   * @param output the number of rows in the result, and their checksum
   */
  record Run(
      long events, double perSecond, double perProcessorSecond, int checkpoints, String output) {
    /** Reads the answer of a worker. */
    static Run parse(long events, String answer) {
      String[] words = answer.split(" ", 4);
      return new Run(
          events,
          events * 1e9 / Long.parseLong(words[0]),
          events * 1e9 / Long.parseLong(words[1]),
          Integer.parseInt(words[2]),
          words[3]);
    }
  }

  /**
   * Checks that all runs of a query had the same result.
   *
   * @throws IllegalStateException if they did not
   */
  static void requireSameOutput(int query, Map<Engine, List<Run>> runs) {
    Map<Engine, List<String>> outputs = new EnumMap<>(Engine.class);
    runs.forEach((engine, own) -> outputs.put(engine, own.stream().map(Run::output).toList()));
    if (outputs.values().stream().flatMap(List::stream).distinct().count() > 1) {
      throw new IllegalStateException(
          "the results of query " + query + " differ; their rows and checksums are " + outputs);
    }
  }

  /** Adds the runs of a query, and returns its line of the table. */
  String add(int query, Map<Engine, List<Run>> runs) {
    queries.put(query, runs);
    return String.format(
        Locale.ROOT,
        "q%-4d %7.0f %6.0f %6.0f %s   %.0f/%.0f/%.0f",
        query,
        median(runs, Engine.ROCKSDB, Run::perSecond) / 1e3,
        median(runs, Engine.HEAP, Run::perSecond) / 1e3,
        median(runs, Engine.CAIRN, Run::perSecond) / 1e3,
        ratios(List.of(runs)),
        median(runs, Engine.ROCKSDB, Run::checkpoints),
        median(runs, Engine.HEAP, Run::checkpoints),
        median(runs, Engine.CAIRN, Run::checkpoints));
  }

  /** Returns the last line of the table. */
  String summary() {
    return String.format(Locale.ROOT, "%-27s %s", "geometric mean", ratios(queries.values()));
  }

  void addTo(BenchReport report) {
    Collection<Map<Engine, List<Run>>> all = queries.values();
    double lowest =
        all.stream()
            .mapToDouble(runs -> mean(List.of(runs), Engine.HEAP, Run::perSecond))
            .min()
            .orElse(Double.NaN);
    report.metric("speedOverRocksDb", mean(all, Engine.ROCKSDB, Run::perSecond), MEAN_OVER_ROCKSDB);
    report.metric("lowestSpeedOverHeap", lowest, LOWEST_OVER_HEAP);
    report.metric(
        "perProcessorSecondOverRocksDb", mean(all, Engine.ROCKSDB, Run::perProcessorSecond), null);
    report.metric("speedOverHeap", mean(all, Engine.HEAP, Run::perSecond), MEAN_OVER_HEAP);
    report.metric(
        "perProcessorSecondOverHeap", mean(all, Engine.HEAP, Run::perProcessorSecond), null);
    queries.forEach((query, runs) -> report.detail("q" + query, runs));
  }

  private static String ratios(Collection<Map<Engine, List<Run>>> some) {
    return String.format(
        Locale.ROOT,
        "%8.2f %9.2f %7.2f %9.2f",
        mean(some, Engine.ROCKSDB, Run::perSecond),
        mean(some, Engine.ROCKSDB, Run::perProcessorSecond),
        mean(some, Engine.HEAP, Run::perSecond),
        mean(some, Engine.HEAP, Run::perProcessorSecond));
  }

  /** Returns the geometric mean of Cairn's rate over that of another engine. */
  private static double mean(
      Collection<Map<Engine, List<Run>>> some, Engine other, ToDoubleFunction<Run> rate) {
    return Math.exp(
        some.stream()
            .mapToDouble(
                runs -> Math.log(median(runs, Engine.CAIRN, rate) / median(runs, other, rate)))
            .average()
            .orElse(Double.NaN));
  }

  private static double median(
      Map<Engine, List<Run>> runs, Engine engine, ToDoubleFunction<Run> value) {
    return Contender.median(
        runs.getOrDefault(engine, List.of()).stream().map(value::applyAsDouble).toList());
  }
}

package io.cairn.benchmarks.nexmark;

import io.cairn.benchmarks.nexmark.NexmarkCommand.Size;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Worker;
import io.cairn.benchmarks.sqlcluster.KafkaComparison;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/**
 * The options and the measurement of {@code bin/bench nexmark --sql}. Each engine has a process of
 * its own, which it keeps for all queries, and the engines take turns. This class is not
 * thread-safe.
 */
final class SqlComparison {
  /** The default number of events for the slowest queries. */
  static final long EVENTS = 400_000;

  /**
   * How many times the given number of events each query reads, by the query's number. The faster
   * queries read more, so that every run is long enough to contain checkpoints.
   */
  private static final List<Integer> MULTIPLES =
      List.of(8, 8, 8, 8, 1, 4, 1, 1, 8, 1, 2, 2, 4, 8, 8, 1, 1, 2, 2, 1, 1, 4, 4);

  /** A warm-up run has the number of events of a measured run, divided by this value. */
  private static final int WARMUP_DIVISOR = 4;

  /**
   * The results of these queries differ between two runs on Flink itself, so they cannot be
   * compared. Query 12 depends on the clock, and query 9 on the order in which bids arrive.
   */
  static final List<Integer> NOT_REPEATABLE = List.of(9, 12);

  @Option(names = "--sql", required = true, description = "Run the queries as Flink SQL.")
  @SuppressWarnings("UnusedVariable") // Giving this option selects the group.
  private boolean sql;

  @Option(
      names = "-D",
      paramLabel = "KEY=VALUE",
      description = "With --sql, a setting of Flink that all engines get; may be repeated.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = "--heap",
      paramLabel = "MIB",
      defaultValue = "2048",
      description = "With --sql, the heap of each engine (default ${DEFAULT-VALUE}).")
  private int heapMebibytes;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "30",
      description =
          "With --sql, add rounds until the runs of a query have taken this long in all (default"
              + " ${DEFAULT-VALUE}). Single short runs differ by half on the same engine.")
  private int leastSeconds;

  @Option(
      names = "--large",
      description = "With --sql, give the state 64 MiB of memory, and make it ten times as large.")
  boolean large;

  @Option(
      names = "--longest",
      paramLabel = "SECONDS",
      defaultValue = "270",
      description =
          "With --large or --cluster, end a run after this time (default ${DEFAULT-VALUE}).")
  int longestSeconds;

  @ArgGroup(exclusive = false)
  @Nullable KafkaComparison cluster;

  /** What runs the SQL. */
  enum Engine {
    ROCKSDB("rocksdb", "rocksdbjni"),
    HEAP("hashmap", "rocksdbjni"),
    CAIRN("cairn", "frocksdbjni");

    private final String argument;
    private final String foreignJar;

    Engine(String argument, String foreignJar) {
      this.argument = argument;
      this.foreignJar = foreignJar;
    }
  }

  /** Measures the queries, or all of them if the list is empty. */
  void measure(List<Integer> chosen, Size size, Path work, BenchReport report) throws IOException {
    List<Integer> all = IntStream.range(0, MULTIPLES.size()).boxed().toList();
    if (!all.containsAll(chosen)) {
      throw new IllegalArgumentException("--queries: " + chosen + " are not all from 0 to 22");
    }
    report.setting("heap in MiB", heapMebibytes);
    report.setting("seconds per query", leastSeconds);
    report.setting("more settings", settings);
    SqlResults results = new SqlResults();
    Map<Engine, Worker> workers = new EnumMap<>(Engine.class);
    try {
      for (Engine engine : Engine.values()) {
        List<String> command =
            new ArrayList<>(Contender.sql(engine.foreignJar, heapMebibytes, work));
        command.add(engine.argument);
        command.addAll(settings);
        workers.put(engine, new Worker(command, work.resolve(engine.argument + ".log")));
      }
      System.out.println(SqlResults.HEADER);
      for (int query : chosen.isEmpty() ? all : chosen) {
        System.out.println(results.add(query, measure(query, size, workers)));
      }
    } finally {
      workers.values().forEach(Worker::close);
    }
    System.out.println(results.summary());
    results.addTo(report);
  }

  private Map<Engine, List<SqlResults.Run>> measure(
      int query, Size size, Map<Engine, Worker> workers) throws IOException {
    long events = size.events() * MULTIPLES.get(query);
    Map<Engine, List<SqlResults.Run>> runs = new EnumMap<>(Engine.class);
    for (int round = 0; round < size.rounds() || seconds(runs) < leastSeconds; round++) {
      for (Map.Entry<Engine, Worker> each : workers.entrySet()) {
        for (int i = 0; round == 0 && i < size.warmup(); i++) {
          String unused =
              each.getValue().ask(query + " " + events / WARMUP_DIVISOR + " " + size.perSecond());
        }
        String answer = each.getValue().ask(query + " " + events + " " + size.perSecond());
        runs.computeIfAbsent(each.getKey(), engine -> new ArrayList<>())
            .add(SqlResults.Run.parse(events, answer));
      }
    }
    if (!NOT_REPEATABLE.contains(query)) {
      SqlResults.requireSameOutput(query, runs);
    }
    return runs;
  }

  private static double seconds(Map<Engine, List<SqlResults.Run>> runs) {
    return runs.values().stream()
        .flatMap(List::stream)
        .mapToDouble(run -> run.events() / run.perSecond())
        .sum();
  }
}

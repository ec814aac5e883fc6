package io.cairn.benchmarks.sqlcluster;

import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.MemoryLimit;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/**
 * The options and the measurement of {@code bin/bench nexmark --sql}. Each run starts a new
 * cluster, and only one cluster exists at a time. The setups take turns for each query, because the
 * speed of a shared machine drifts. This class is not thread-safe.
 */
public final class SqlComparison {
  /** The settings of the public suite nexmark/nexmark, apart from the interval. */
  private static final List<String> SETTINGS =
      List.of(
          "execution.checkpointing.interval=10 s",
          "table.exec.mini-batch.enabled=true",
          "table.exec.mini-batch.allow-latency=2 s",
          "table.exec.mini-batch.size=50000",
          "table.optimizer.distinct-agg.split.enabled=true");

  /** The public suite's number of events in a second of event time. */
  private static final long PER_SECOND = 10_000_000;

  private static final long PER_SECOND_IN_KAFKA = 100_000;
  private static final long EVENTS_OF_OTHER_QUERIES = 4_000_000;
  static final int LEAST_CHECKPOINTS = 2;

  /** A run of this duration has two checkpoints, unless the first takes very long. */
  private static final double ENOUGH_MILLIS = 32_000;

  /** If a run of this duration lacks checkpoints, more events are unlikely to help. */
  private static final double LONGEST_REPEATED_MILLIS = 90_000;

  private static final double LEAST_GROWTH = 1.25;

  @Option(names = "--sql", required = true, description = "Run the queries as Flink SQL.")
  @SuppressWarnings("UnusedVariable") // Giving this option selects the group.
  private boolean sql;

  @Option(
      names = "-D",
      paramLabel = "KEY=VALUE",
      description = "With --sql, a setting of Flink that all engines get; may be repeated.")
  private Map<String, String> settings = new LinkedHashMap<>();

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "SETUP",
      description = "With --sql, only these: ${COMPLETION-CANDIDATES}.")
  private List<Setup> only = new ArrayList<>();

  @Option(
      names = "--older",
      paramLabel = "DIRECTORY",
      description = "With --sql, the unpacked archive of an older release, which takes part.")
  private @Nullable Path older;

  @Option(
      names = "--large",
      description = "With --sql, give the state 96 MiB of memory, and make it ten times as large.")
  private boolean large;

  @ArgGroup(exclusive = false)
  private @Nullable KafkaComparison cluster;

  /** What the user has asked for. Null and an empty list stand for the defaults. */
  public record Request(
      List<Integer> queries, @Nullable Long events, @Nullable Long perSecond, int rounds) {}

  /** Returns the name of the report. */
  public String suite() {
    return "nexmark --sql" + (cluster != null ? " --cluster" : "") + (large ? " --large" : "");
  }

  /** Measures the queries, and prints each run. */
  public void measure(Request request, Path work, BenchReport report) throws Exception {
    if (cluster != null) {
      if (large || older != null || !only.isEmpty() || !settings.isEmpty()) {
        throw new IllegalArgumentException(
            "--cluster has no --large, --older, --only or -D; leave those out");
      }
      long perSecond = Objects.requireNonNullElse(request.perSecond(), PER_SECOND_IN_KAFKA);
      cluster.measure(request, perSecond, work, report);
      return;
    }
    if (older != null) {
      // Otherwise a coordinator would create the class data archive during a measurement.
      var unused = Launch.of(older + "/bin/cairn", "prepare").run(SqlEngine.BOUND).requireSuccess();
    } else if (only.stream().anyMatch(Setup::isOlder)) {
      throw new IllegalArgumentException("--only names an older release; give it with --older");
    }
    report.setting("rounds", request.rounds());
    report.setting("more settings", settings);
    report.setting("limited page cache", large && MemoryLimit.isPossible());
    System.out.println(SqlResults.HEADER);
    SqlResults results = new SqlResults();
    Map<Integer, Long> usual = sizes().events();
    for (int query : request.queries().isEmpty() ? usual.keySet() : request.queries()) {
      long events =
          Objects.requireNonNullElse(
              request.events(), usual.getOrDefault(query, EVENTS_OF_OTHER_QUERIES));
      results.add(query, takeTurns(query, events, request, work.resolve("run")));
    }
    results.addTo(report, sizes());
  }

  private SqlSizes sizes() {
    return large ? SqlSizes.LARGE : SqlSizes.USUAL;
  }

  private List<Setup> setups() {
    Set<Setup> usual =
        large
            ? EnumSet.of(
                Setup.CAIRN_COPIES, Setup.OLDER_COPIES, Setup.FLINK_TUNED, Setup.FLINK_FORST)
            : EnumSet.complementOf(EnumSet.of(Setup.FLINK_FORST));
    usual.removeIf(setup -> setup.isOlder() && older == null);
    return only.isEmpty() ? List.copyOf(usual) : only;
  }

  /** Runs all setups. Unless the user has chosen the events, a run that is too short adds more. */
  private Map<Setup, List<SqlRun>> takeTurns(
      int query, long events, Request request, Path directory)
      throws IOException, InterruptedException {
    Path meter = directory.resolve("meter");
    long perSecond = Objects.requireNonNullElse(request.perSecond(), PER_SECOND);
    List<String> command = new ArrayList<>(Contender.sqlNode(List.of(), directory));
    command.addAll(List.of("measured", "" + query, "" + events, "" + perSecond, meter.toString()));
    String script = Launch.of(command).runWithErrorsApart(SqlEngine.BOUND).requireSuccess();
    Map<Setup, List<SqlRun>> runs = new EnumMap<>(Setup.class);
    for (int round = 0; round < request.rounds(); round++) {
      for (Setup setup : setups()) {
        Files.createDirectory(directory);
        Files.createFile(meter);
        SqlRun run =
            run(
                setup,
                settingsOf(setup) + script,
                sizes().memory(setup, query, events),
                events,
                directory);
        Directories.delete(directory);
        System.out.println(SqlResults.line(query, setup, run));
        if (run.checkpoints() < LEAST_CHECKPOINTS
            && run.millis() < LONGEST_REPEATED_MILLIS
            && request.events() == null) {
          System.out.println(
              "      That run was too short; the query begins again with more events.");
          double growth = Math.max(LEAST_GROWTH, ENOUGH_MILLIS / run.millis());
          return takeTurns(query, (long) (events * growth), request, directory);
        }
        runs.computeIfAbsent(setup, any -> new ArrayList<>()).add(run);
      }
    }
    return runs;
  }

  private String settingsOf(Setup setup) {
    return Stream.of(
            SETTINGS.stream(),
            setup.settings(),
            sizes().settings(setup),
            settings.entrySet().stream().map(String::valueOf))
        .flatMap(some -> some)
        .map(setting -> "SET '" + setting.replaceFirst("=", "' = '") + "';\n")
        .collect(Collectors.joining());
  }

  private SqlRun run(
      Setup setup, String script, SqlEngine.Memory memory, long events, Path directory)
      throws IOException, InterruptedException {
    MemoryLimit limit = null;
    try (SqlEngine engine = engine(setup, memory, directory)) {
      engine.submit(script);
      limit = large ? new MemoryLimit(engine.pids().get(0)) : null;
      return SqlRun.await(engine, directory.resolve("meter"), events);
    } finally {
      if (limit != null) {
        limit.close();
      }
    }
  }

  private SqlEngine engine(Setup setup, SqlEngine.Memory memory, Path directory)
      throws IOException, InterruptedException {
    if (setup.isFlink()) {
      return new FlinkCluster(setup.backend, memory, directory);
    }
    return setup.isOlder()
        ? CairnCluster.start(Objects.requireNonNull(older), 1, 2, memory)
        : CairnCluster.start(1, 2, memory);
  }
}

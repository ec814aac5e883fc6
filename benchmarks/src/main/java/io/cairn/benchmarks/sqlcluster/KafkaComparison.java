package io.cairn.benchmarks.sqlcluster;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.sqlcluster.KafkaRun.Result;
import io.cairn.process.launch.Launch;
import io.cairn.servers.KafkaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/**
 * The options and the measurement of {@code bin/bench nexmark --sql --cluster}. Each run starts new
 * processes of one engine, which work off the same events from Kafka to Kafka, exactly once.
 */
final class KafkaComparison {
  private static final List<Integer> USUAL_QUERIES = List.of(0, 4, 5, 7, 9, 11, 16, 20);
  private static final long USUAL_EVENTS = 2_000_000;
  private static final SqlEngine.Memory MEMORY = new SqlEngine.Memory(2_048, 512);

  /** The queries whose results Kafka gets as changes. */
  private static final Set<Integer> UPDATING = Set.of(4, 6, 9, 15, 16, 17, 18, 19);

  private static final String SETTINGS =
      "SET 'execution.checkpointing.interval' = '1 s';\nSET 'pipeline.object-reuse' = 'true';\n";

  private static final String HEADER =
      """
                    thousand events/s    checkpoints     state  memory  latency
      query engine   wall  processor      ms       MB       MB      MB       ms""";

  @Option(
      names = "--cluster",
      required = true,
      description = "With --sql, run each engine as real processes, from Kafka to Kafka.")
  @SuppressWarnings("UnusedVariable") // Giving this option selects the group.
  private boolean cluster;

  @Option(
      names = "--engines",
      split = ",",
      paramLabel = "ENGINE",
      description = "With --cluster, only these: ${COMPLETION-CANDIDATES}.")
  private List<Engine> engines = new ArrayList<>();

  @Option(
      names = "--latency-seconds",
      paramLabel = "N",
      defaultValue = "10",
      description =
          "With --cluster, how long the latency at half load is measured"
              + " (default ${DEFAULT-VALUE}).")
  private int latencySeconds;

  @Option(
      names = "--longest",
      paramLabel = "SECONDS",
      defaultValue = "270",
      description = "With --cluster, end a run after this time (default ${DEFAULT-VALUE}).")
  private int longestSeconds;

  enum Engine {
    HASHMAP,

    CAIRN
  }

  /** Measures the requested queries, or the usual ones. Each round runs all of them. */
  void measure(SqlComparison.Request request, long perSecond, Path work, BenchReport report)
      throws Exception {
    report.setting("memory", MEMORY);
    report.setting("rounds", request.rounds());
    List<Integer> queries = request.queries().isEmpty() ? USUAL_QUERIES : request.queries();
    long events = Objects.requireNonNullElse(request.events(), USUAL_EVENTS);
    List<List<Map<Engine, Result>>> rounds = new ArrayList<>();
    System.out.println(HEADER);
    for (int round = 1; round <= request.rounds(); round++) {
      List<Map<Engine, Result>> ofRound = new ArrayList<>();
      Path directory = Files.createDirectory(work.resolve("round-" + round));
      try (KafkaServer broker = KafkaServer.start(directory)) {
        for (int query : queries) {
          Map<Engine, Result> results = takeTurns(query, events, perSecond, broker, directory);
          report.detail("q" + query + (round == 1 ? "" : "InRound" + round), results);
          ofRound.add(results);
        }
      }
      rounds.add(ofRound);
    }
    summarize(rounds, report);
  }

  private Map<Engine, Result> takeTurns(
      int query, long events, long perSecond, KafkaServer broker, Path work) throws Exception {
    Map<Engine, Result> results = new EnumMap<>(Engine.class);
    for (Engine engine : engines()) {
      try (EventTopic topic =
          new EventTopic(broker.address(), "q" + query + "-" + engine, perSecond)) {
        topic.fillTo(events);
        Result result = run(engine, script(query, topic, work), topic, work);
        results.put(engine, result);
        System.out.println(line(query, engine, result));
      }
    }
    return results;
  }

  private List<Engine> engines() {
    return engines.isEmpty() ? List.of(Engine.values()) : engines;
  }

  private static String script(int query, EventTopic topic, Path work)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(Contender.sqlNode(List.of(), work));
    command.addAll(
        List.of(
            "script",
            "" + query,
            topic.sourceOptions(),
            topic.sinkOptions(UPDATING.contains(query))));
    return SETTINGS + Launch.of(command).runWithErrorsApart(SqlEngine.BOUND).requireSuccess();
  }

  private Result run(Engine which, String script, EventTopic topic, Path work) throws Exception {

    try (SqlEngine engine =
        which == Engine.CAIRN
            ? CairnCluster.start(1, 2, MEMORY)
            : new FlinkCluster(which.name().toLowerCase(Locale.ROOT), MEMORY, work)) {
      engine.submit(script);

      return new KafkaRun(engine, topic)
          .measure(Duration.ofSeconds(longestSeconds), Duration.ofSeconds(latencySeconds));
    }
  }

  private static String line(int query, Engine engine, Result run) {
    return String.format(
        Locale.ROOT,
        "q%-4d %-7s %5.0f %10.0f %7.0f %8.1f %8.0f %7.0f %8.0f",
        query,
        engine.name().toLowerCase(Locale.ROOT),
        run.perSecond() / 1e3,
        run.perProcessorSecond() / 1e3,
        run.checkpointMillis(),
        run.checkpointBytes() / 1e6,
        run.stateBytes() / 1e6,
        run.residentBytes() / 1e6,
        run.latencyMillis());
  }

  private void summarize(List<List<Map<Engine, Result>>> rounds, BenchReport report) {
    if (!engines().contains(Engine.CAIRN)) {
      return;
    }
    if (engines().contains(Engine.HASHMAP)) {
      List<Double> ratios = rounds.stream().map(KafkaComparison::overFlink).toList();
      report.metric("speedOverHASHMAP", Contender.median(ratios), Target.atLeast(1));
      report.range("speedOverHASHMAP", ratios);
    }
    List<Map<Engine, Result>> all = rounds.stream().flatMap(List::stream).toList();
    for (Engine engine : engines()) {
      summarizePauses(engine, all.stream().map(results -> results.get(engine)).toList(), report);
    }
    List<Result> own = all.stream().map(results -> results.get(Engine.CAIRN)).toList();
    report.metric(
        "agentResidentMegabytes",
        own.stream().mapToLong(Result::residentBytes).max().orElse(0) / 1e6,
        null);
  }

  private static void summarizePauses(Engine engine, List<Result> runs, BenchReport report) {
    SortedMap<Double, Long> pauses = new TreeMap<>();
    runs.forEach(
        run -> run.pauses().forEach((millis, count) -> pauses.merge(millis, count, Long::sum)));
    String peer = engine == Engine.CAIRN ? "" : "Of" + engine;
    report.detail("snapshotsWithAPauseOfAtMostMillis" + peer, pauses);
    long snapshots = Collections.max(pauses.values());
    Target target = engine == Engine.CAIRN ? Target.atMost(100) : null;
    pauses.entrySet().stream()
        .filter(bucket -> bucket.getValue() >= 0.99 * snapshots)
        .findFirst()
        .ifPresent(p99 -> report.metric("snapshotPauseP99Millis" + peer, p99.getKey(), target));
  }

  private static double rate(Map<Engine, Result> results, Engine engine) {
    Result run = results.get(engine);
    return run == null ? 0 : run.perSecond();
  }

  /** Returns the geometric mean of Cairn's rate over Flink's. */
  private static double overFlink(List<Map<Engine, Result>> all) {
    return Math.exp(
        all.stream()
            .mapToDouble(one -> Math.log(rate(one, Engine.CAIRN) / rate(one, Engine.HASHMAP)))
            .average()
            .orElse(Double.NaN));
  }
}

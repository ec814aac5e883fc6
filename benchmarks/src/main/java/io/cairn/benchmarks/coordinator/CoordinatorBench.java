package io.cairn.benchmarks.coordinator;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.BusyLoops;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.WorkOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code bin/bench coordinator}, which measures the throughput, latency and failover
 * time of the coordinators.
 */
@Command(
    name = "coordinator",
    mixinStandardHelpOptions = true,
    description = {
      "Measures three coordinators on the loopback address. Simulated agents load them"
          + " through the real session protocol. The same run also measures plain jraft and"
          + " fsync, which set the upper limit.",
      ""
    })
public final class CoordinatorBench implements Callable<Integer> {
  /**
   * The benchmarks that {@code --only} can select, each with its default warm-up in seconds.
   *
   * <p>Real coordinators run for months, so only their speed after JIT compilation matters. That is
   * why some warm-ups are long. A benchmark runs four JVMs: three coordinators and the load
   * generator. On two cores, they need about two minutes for JIT compilation.
   */
  enum Benchmark {
    LIMITS(12),
    ACKS(300),
    CURVE(20),
    LATENCY(60),
    READS(150),
    PAGES(12),
    FAILOVER(0),
    GONE(0),
    ELECTIONS(0),
    PRESSURE(0),
    HEAP(5),
    AGENTS(5);

    private final int warmupSeconds;

    Benchmark(int warmupSeconds) {
      this.warmupSeconds = warmupSeconds;
    }
  }

  /** The busy processes end by themselves after this time, even if the benchmark is killed. */
  private static final Duration LONGEST_RUN = Duration.ofHours(2);

  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final WorkOptions place = new WorkOptions();

  @Option(
      names = "--only",
      paramLabel = "BENCHMARK",
      arity = "1..*",
      description = {
        "Run only these benchmarks: ${COMPLETION-CANDIDATES}. HEAP also measures the pause"
            + " for a Raft snapshot. Three benchmarks do not run by default: PAGES needs Chromium,"
            + " GONE needs root, and PRESSURE takes ten minutes."
      })
  private List<Benchmark> only = List.of();

  @Option(names = "--seconds", defaultValue = "12", description = "Duration of each measurement.")
  private int seconds;

  @Option(
      names = "--warmup",
      description = "Seconds of warm-up; default 300 for ACKS, 150 for READS, 5 to 60 for others.")
  private @Nullable Integer warmup;

  @Option(names = "--failovers", defaultValue = "15", description = "How often to kill the leader.")
  private int failovers;

  @Option(
      names = "--agents",
      split = ",",
      defaultValue = "100,300,1000",
      description = "The numbers of agents that AGENTS measures (${DEFAULT-VALUE}).")
  private List<Integer> agents = List.of();

  @Option(
      names = "--agent-rounds",
      defaultValue = "3",
      description = "How often AGENTS kills the leader, and how often it loses a zone (3).")
  private int agentRounds;

  @Option(
      names = "--busy",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Run N busy processes too. They and the coordinators get a lower priority than"
              + " the simulated agents.")
  private int busy;

  @Option(
      names = "--election-seconds",
      defaultValue = "180",
      description = "How long to watch for elections under load.")
  private int electionSeconds;

  @Option(
      names = "--coordinator-option",
      paramLabel = "OPTION",
      description = "An extra option for the coordinators' JVMs; %%i is the coordinator's id.")
  private List<String> options = List.of();

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport("coordinator");
    report.setting("replicas", Coordinators.REPLICAS);
    report.setting("seconds of each", seconds);
    if (!options.isEmpty()) {
      report.setting("coordinator options", options);
    }
    if (busy > 0) {
      report.setting("busy processes", busy);
    }
    place.run(
        root -> {
          BusyLoops loops =
              BusyLoops.beside(busy, launcher(), LONGEST_RUN, root.resolve("busy.log"));
          try {
            measureAll(root, report);
          } finally {
            loops.close();
          }
        });
    output.publish(report);
    return 0;
  }

  private void measureAll(Path root, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    Set<Benchmark> selected =
        only.isEmpty()
            ? EnumSet.complementOf(EnumSet.of(Benchmark.PAGES, Benchmark.GONE, Benchmark.PRESSURE))
            : EnumSet.copyOf(only);
    for (Benchmark benchmark : selected) {
      int before = warmup == null ? benchmark.warmupSeconds : warmup;
      report.setting("seconds of warmup: " + benchmark, before);
      System.err.println("measuring " + benchmark);
      measure(benchmark, plan(root, before), report);
    }
  }

  private List<String> launcher() {
    return busy == 0 ? List.of() : List.of("nice", "-n", "10");
  }

  private BenchPlan plan(Path root, int warmupSeconds) {
    return new BenchPlan(
        root,
        options,
        launcher(),
        Duration.ofSeconds(warmupSeconds),
        Duration.ofSeconds(seconds),
        failovers,
        Duration.ofSeconds(electionSeconds));
  }

  private void measure(Benchmark benchmark, BenchPlan plan, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    switch (benchmark) {
      case LIMITS -> MachineLimits.measure(plan, report);
      case ACKS -> AckBenchmark.throughput(plan, report);
      case CURVE -> AckBenchmark.curve(plan, report);
      case LATENCY -> LatencyBenchmark.measure(plan, report);
      case READS -> ReadBenchmark.measure(plan, report);
      case PAGES -> PageBenchmark.measure(plan, report);
      case FAILOVER -> FailoverBenchmark.measure(plan, report);
      case GONE -> MachineLossBenchmark.measure(plan, report);
      case PRESSURE -> OverloadBenchmark.measure(plan, report);
      case ELECTIONS -> ElectionBenchmark.measure(plan, report);
      case HEAP -> HeapBenchmark.measure(plan, report);
      case AGENTS -> ManyAgentsBenchmark.measure(plan, agents, agentRounds, report);
    }
  }
}

package io.cairn.benchmarks.runtime;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.localcluster.ClusterPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The command {@code bin/bench runtime}, which measures jobs on clusters of real processes. It
 * parses the options, runs the selected benchmarks and reports their results.
 */
@Command(
    name = "runtime",
    description = {
      "Measures a job that counts records by key in RocksDB: with and without"
          + " checkpoints, and while processes are killed.",
      "Starts clusters of real processes on the loopback address.",
      ""
    },
    mixinStandardHelpOptions = true)
public final class RuntimeCommand implements Callable<Integer> {
  private static final Set<String> BENCHMARKS =
      Set.of(
          "file",
          "hdfs",
          "shuffle",
          "leader",
          "agent",
          "backpressure",
          "overtaking",
          "goal",
          "large",
          "reads",
          "windows",
          "count",
          "takeover");

  @Spec
  @SuppressWarnings("NullAway.Init") // picocli sets this field.
  private CommandSpec spec;

  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final TakeoverOptions takeover = new TakeoverOptions();

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "BENCHMARK",
      description =
          "Any of: file, hdfs, shuffle, leader, agent, backpressure, overtaking, goal, large, "
              + "reads, windows, count, takeover. The benchmark 'overtaking' tests unaligned"
              + " checkpoints. The benchmark 'takeover' runs only if it is named.")
  private List<String> only = List.of();

  @Option(
      names = "--rounds",
      defaultValue = "12",
      description = "Pairs of measurement periods (12).")
  private int rounds;

  @Option(
      names = "--seconds",
      defaultValue = "8",
      description = "Length of a measurement period (8).")
  private int seconds;

  @Option(names = "--warmup", defaultValue = "60", description = "Seconds of warm-up (60).")
  private int warmup;

  @Option(
      names = "--keys",
      defaultValue = "1000000",
      description = "Number of distinct keys (1000000).")
  private long keys;

  @Option(
      names = "--agents",
      defaultValue = "1",
      description = "Agents for the throughput benchmarks (1).")
  private int agents;

  @Option(
      names = "--rate",
      defaultValue = "50000",
      description = "Records per second in the benchmarks 'leader' and 'agent' (50000).")
  private int rate;

  @Option(
      names = "--shuffle-tasks",
      defaultValue = "100",
      description = "Number of tasks in the benchmark 'shuffle'; must be even (100).")
  private int shuffleTasks;

  @Option(
      names = "--kills",
      defaultValue = "20",
      description = "Number of kills in the benchmark 'goal' (20).")
  private int kills;

  @Option(
      names = "--gigabytes",
      defaultValue = "2",
      description = "State size in the benchmarks 'large' and 'reads' (2).")
  private int gigabytes;

  @Option(
      names = "--minutes",
      defaultValue = "30",
      description = "Duration of the benchmarks 'large' and 'reads' (30).")
  private int minutes;

  @Option(
      names = "--older",
      paramLabel = "DIRECTORY",
      description =
          "The directory with all jars of an older release, including the CLI. The benchmarks"
              + " 'reads' and 'count' need it.")
  private @Nullable Path older;

  @Option(
      names = "--checkpoints",
      defaultValue = "60",
      description = "Number of checkpoints to time (60).")
  private int checkpoints;

  @Option(
      names = "--agent-heap",
      defaultValue = "768",
      description = "Heap of each agent in MiB (768).")
  private int heap;

  @Option(
      names = "--agent-option",
      defaultValue = "",
      description = "An extra option for the agents' JVMs.")
  private String agentOption = "";

  @Override
  public Integer call() throws IOException, InterruptedException {
    Set<String> selected = new TreeSet<>(only.isEmpty() ? BENCHMARKS : only);
    if (!BENCHMARKS.containsAll(selected)) {
      throw new ParameterException(
          spec.commandLine(), "--only " + only + ": give some of " + new TreeSet<>(BENCHMARKS));
    }
    if ((only.contains("reads") || only.contains("count")) && older == null) {
      throw new ParameterException(
          spec.commandLine(),
          "the benchmarks 'reads' and 'count' compare with another release:"
              + " pass --older DIRECTORY");
    }
    RuntimeSettings settings =
        new RuntimeSettings(
            rounds,
            seconds,
            warmup,
            keys,
            agents,
            rate,
            shuffleTasks,
            kills,
            checkpoints,
            heap,
            agentOption);
    BenchReport report = new BenchReport("runtime");
    if (!selected.equals(Set.of("takeover"))) {
      report.setting("keys", keys);
      report.setting("parallelism", 2);
      report.setting("agents", agents);
      report.setting("windows", rounds + " pairs of " + seconds + " s");
    }
    measure(report, selected, settings);
    // bin/bench builds the job for Flink only if the command line names this benchmark.
    boolean worked =
        !only.contains("takeover") || new Takeover(takeover, settings, report).measure();
    output.publish(report);
    return worked ? 0 : 1;
  }

  private void measure(BenchReport report, Set<String> selected, RuntimeSettings settings)
      throws IOException, InterruptedException {
    if (selected.contains("file")) {
      throughput(report, ClusterPlan.Store.FILE, "throughputFileOverOff", 0.95, settings);
    }
    if (selected.contains("hdfs")) {
      throughput(report, ClusterPlan.Store.HDFS, "throughputHdfsOverOff", 0.90, settings);
    }
    if (selected.contains("shuffle")) {
      shuffle(report, settings);
    }
    if (selected.contains("leader") || selected.contains("agent")) {
      kills(report, selected, settings);
    }
    if (selected.contains("backpressure")) {
      backpressure(report, settings);
    }
    if (selected.contains("overtaking")) {
      unaligned(report, settings);
    }
    if (selected.contains("goal")) {
      goal(report, settings);
    }
    if (selected.contains("large")) {
      large(report, new LargeState(settings, gigabytes, minutes));
    }
    if (selected.contains("reads") && older != null) {
      reads(report, new RandomReads(settings, gigabytes, minutes, older));
    }
    if (selected.contains("count") && older != null) {
      new CountComparison(settings, older).measure(report);
    }
    if (selected.contains("windows")) {
      new OpenWindows(settings).measure(report);
    }
  }

  private static void throughput(
      BenchReport report,
      ClusterPlan.Store store,
      String key,
      double target,
      RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("throughput, checkpoints to " + store);
    List<Throughput.Window> windows =
        new Throughput(store, settings, Throughput.Compared.CHECKPOINTS).measure();
    double off = Throughput.mean(windows, false);
    report.metric(key, Throughput.mean(windows, true) / off, Target.atLeast(target));
    if (store == ClusterPlan.Store.FILE) {
      report.metric("recordsPerSecondOff", off, Target.atLeast(400_000));
    }
    report.detail(key + "ToldPercent", Throughput.reportedCostPercent(windows));
    report.detail(key, windows.stream().map(Throughput.Window::shown).toList());
  }

  private static void shuffle(BenchReport report, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("checkpoints of " + settings.shuffleTasks() + " tasks");
    List<Long> millis = new ShuffleCheckpoints(settings).measure();
    report.metric(
        "checkpoint100TasksShuffleP50Ms", millis.get(millis.size() / 2), Target.atMost(60));
    report.detail("checkpoint100TasksShuffleMs", millis);
  }

  private static void backpressure(BenchReport report, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("checkpoints behind a slow sink");
    Backpressure.Result result = new Backpressure(ClusterPlan.Store.HDFS, settings).measure();
    result
        .checkpoints()
        .forEach(
            (rate, millis) -> {
              String key = "checkpointSink" + (rate == 0 ? "All" : rate);
              report.metric(key + "P50Ms", millis.get(millis.size() / 2), Target.atMost(1_000));
              Long slow = millis.get((millis.size() - 1) * 99 / 100);
              report.metric(key + "P99Ms", slow, Target.atMost(3_000));
            });
    result
        .operations()
        .forEach(
            (what, millis) -> report.metric(what + "Sink200Ms", millis, Target.atMost(30_000)));
    report.detail("checkpointMsBySinkRate", result.checkpoints());
  }

  private static void unaligned(BenchReport report, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("throughput, with unaligned checkpoints allowed and forbidden");
    List<Throughput.Window> windows =
        new Throughput(ClusterPlan.Store.FILE, settings, Throughput.Compared.UNALIGNED_CHECKPOINTS)
            .measure();
    report.metric(
        "throughputOvertakingOverNever", Throughput.medianRatio(windows), Target.atLeast(0.97));
    report.detail("overtaking", windows.stream().map(Throughput.Window::shown).toList());
  }

  private static void goal(BenchReport report, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("recovery goal");
    RecoveryGoal.Result result = new RecoveryGoal(settings).measure();
    report.metric(
        "mostReplayedMs",
        (double) result.replayMillis().stream().mapToLong(Long::longValue).max().orElse(-1),
        Target.atMost(RecoveryGoal.GOAL_MILLIS));
    report.detail("replayedMs", result.replayMillis());
    report.detail("stateMiB", result.stateBytes() >> 20);
    report.detail("paces", result.paces());
  }

  private static void large(BenchReport report, LargeState state)
      throws IOException, InterruptedException {
    System.err.println("gigabytes of state");
    LargeState.Result result = state.measure();
    report.metric(
        "residentOverAllowed",
        (double) result.mostResident() / (result.allowed() + (150L << 20)),
        Target.atMost(1));
    report.metric(
        "uploadedOverWritten",
        result.uploadedOverWritten().stream().mapToDouble(Double::doubleValue).average().orElse(0),
        Target.atMost(3));
    report.metric("mostHeldOverState", result.mostHeldOverState(), Target.atMost(2.2));
    report.detail("residentMiB", result.mostResident() >> 20);
    report.detail("uploadedOverWritten", result.uploadedOverWritten());
  }

  private static void reads(BenchReport report, RandomReads reads)
      throws IOException, InterruptedException {
    System.err.println("random reads, compared with an older release");
    RandomReads.Result result = reads.measure();
    report.metric("readsOverOlder", result.presentOverOlder(), Target.atLeast(0.95));
    report.detail("readsPerSecond", result.present());
    report.detail("readsPerSecondOlder", result.older());
  }

  private static void kills(BenchReport report, Set<String> selected, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("kills");
    boolean leader = selected.contains("leader");
    boolean agent = selected.contains("agent");
    Kills.Result result = new Kills(settings).measure(leader, agent);
    if (agent) {
      report.metric("agentRestartFirstRecordMs", result.agentRestart(), Target.atMost(3_000));
      report.detail("agentKillFirstRecordMs", result.agentKill());
    }
    if (leader) {
      report.metric("leaderKillLongestGapMs", result.leaderGap(), Target.atMost(100));
      report.detail("longestGapBeforeTheKillMs", result.calmGap());
    }
  }
}

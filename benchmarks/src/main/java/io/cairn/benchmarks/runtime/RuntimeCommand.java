package io.cairn.benchmarks.runtime;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.cli.cluster.ClusterPlan;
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
      "A keyed count on RocksDB: with and without checkpoints, and through kills.",
      "Starts clusters of real processes on the loopback address.",
      ""
    },
    mixinStandardHelpOptions = true)
public final class RuntimeCommand implements Callable<Integer> {
  private static final Set<String> PARTS =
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
          "count");

  @Spec
  @SuppressWarnings("NullAway.Init") // picocli sets this field.
  private CommandSpec spec;

  @Mixin private final ReportOptions output = new ReportOptions();

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "PART",
      description =
          "Some of: file, hdfs, shuffle, leader, agent, backpressure, overtaking, goal, large, "
              + "reads, windows, count.")
  private List<String> only = List.of();

  @Option(names = "--rounds", defaultValue = "12", description = "Pairs of windows (12).")
  private int rounds;

  @Option(names = "--seconds", defaultValue = "8", description = "Of a window (8).")
  private int seconds;

  @Option(names = "--warmup", defaultValue = "60", description = "Seconds before it (60).")
  private int warmup;

  @Option(names = "--keys", defaultValue = "1000000", description = "Different keys (1000000).")
  private long keys;

  @Option(names = "--agents", defaultValue = "1", description = "For the throughput (1).")
  private int agents;

  @Option(
      names = "--rate",
      defaultValue = "50000",
      description = "Records per second of the kills (50000).")
  private int rate;

  @Option(names = "--shuffle-tasks", defaultValue = "100", description = "An even number (100).")
  private int shuffleTasks;

  @Option(names = "--kills", defaultValue = "20", description = "Of the part goal (20).")
  private int kills;

  @Option(
      names = "--gigabytes",
      defaultValue = "2",
      description = "Of the parts large and reads (2).")
  private int gigabytes;

  @Option(
      names = "--minutes",
      defaultValue = "30",
      description = "Of the parts large and reads (30).")
  private int minutes;

  @Option(
      names = "--older",
      paramLabel = "DIRECTORY",
      description = "All jars of an older release, that of cli too, for reads and count.")
  private @Nullable Path older;

  @Option(names = "--checkpoints", defaultValue = "60", description = "Timed ones (60).")
  private int checkpoints;

  @Option(names = "--agent-heap", defaultValue = "768", description = "In MiB (768).")
  private int heap;

  @Option(names = "--agent-option", defaultValue = "", description = "One for the agents' JVMs.")
  private String agentOption = "";

  @Override
  public Integer call() throws IOException, InterruptedException {
    Set<String> parts = new TreeSet<>(only.isEmpty() ? PARTS : only);
    if (!PARTS.containsAll(parts)) {
      throw new ParameterException(
          spec.commandLine(), "--only " + only + ": give some of " + new TreeSet<>(PARTS));
    }
    if ((only.contains("reads") || only.contains("count")) && older == null) {
      throw new ParameterException(
          spec.commandLine(),
          "reads and count compare with another release: say --older DIRECTORY");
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
    report.setting("keys", keys);
    report.setting("parallelism", 2);
    report.setting("agents", agents);
    report.setting("windows", rounds + " pairs of " + seconds + " s");
    measure(report, parts, settings);
    output.publish(report);
    return 0;
  }

  private void measure(BenchReport report, Set<String> parts, RuntimeSettings settings)
      throws IOException, InterruptedException {
    if (parts.contains("file")) {
      throughput(report, ClusterPlan.Store.FILE, "throughputFileOverOff", 0.95, settings);
    }
    if (parts.contains("hdfs")) {
      throughput(report, ClusterPlan.Store.HDFS, "throughputHdfsOverOff", 0.90, settings);
    }
    if (parts.contains("shuffle")) {
      shuffle(report, settings);
    }
    if (parts.contains("leader") || parts.contains("agent")) {
      kills(report, parts, settings);
    }
    if (parts.contains("backpressure")) {
      backpressure(report, settings);
    }
    if (parts.contains("overtaking")) {
      overtaking(report, settings);
    }
    if (parts.contains("goal")) {
      goal(report, settings);
    }
    if (parts.contains("large")) {
      large(report, new LargeState(settings, gigabytes, minutes));
    }
    if (parts.contains("reads") && older != null) {
      reads(report, new RandomReads(settings, gigabytes, minutes, older));
    }
    if (parts.contains("count") && older != null) {
      new CountBesideOlder(settings, older).measure(report);
    }
    if (parts.contains("windows")) {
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
    report.figure(key, Throughput.mean(windows, true) / off, Target.atLeast(target));
    if (store == ClusterPlan.Store.FILE) {
      report.figure("recordsPerSecondOff", off, Target.atLeast(400_000));
    }
    report.detail(key + "ToldPercent", Throughput.toldPercent(windows));
    report.detail(key, windows.stream().map(Throughput.Window::shown).toList());
  }

  private static void shuffle(BenchReport report, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("checkpoints of " + settings.shuffleTasks() + " tasks");
    List<Long> millis = new ShuffleCheckpoints(settings).measure();
    report.figure(
        "checkpoint100TasksShuffleP50Ms", millis.get(millis.size() / 2), Target.atMost(60));
    report.detail("checkpoint100TasksShuffleMs", millis);
  }

  private static void backpressure(BenchReport report, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("checkpoints behind a slow sink");
    Backpressure.Taken taken = new Backpressure(ClusterPlan.Store.HDFS, settings).measure();
    taken
        .checkpoints()
        .forEach(
            (rate, millis) -> {
              String key = "checkpointSink" + (rate == 0 ? "All" : rate);
              report.figure(key + "P50Ms", millis.get(millis.size() / 2), Target.atMost(1_000));
              Long slow = millis.get((millis.size() - 1) * 99 / 100);
              report.figure(key + "P99Ms", slow, Target.atMost(3_000));
            });
    taken
        .operations()
        .forEach(
            (what, millis) -> report.figure(what + "Sink200Ms", millis, Target.atMost(30_000)));
    report.detail("checkpointMsBySinkRate", taken.checkpoints());
  }

  private static void overtaking(BenchReport report, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("throughput, whether barriers may overtake or not");
    List<Throughput.Window> windows =
        new Throughput(ClusterPlan.Store.FILE, settings, Throughput.Compared.OVERTAKING_BARRIERS)
            .measure();
    report.figure(
        "throughputOvertakingOverNever", Throughput.medianRatio(windows), Target.atLeast(0.97));
    report.detail("overtaking", windows.stream().map(Throughput.Window::shown).toList());
  }

  private static void goal(BenchReport report, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("a goal for recovery");
    RecoveryGoal.Taken taken = new RecoveryGoal(settings).measure();
    report.figure(
        "mostReplayedMs",
        (double) taken.replayMillis().stream().mapToLong(Long::longValue).max().orElse(-1),
        Target.atMost(RecoveryGoal.GOAL_MILLIS));
    report.detail("replayedMs", taken.replayMillis());
    report.detail("stateMiB", taken.stateBytes() >> 20);
    report.detail("paces", taken.paces());
  }

  private static void large(BenchReport report, LargeState state)
      throws IOException, InterruptedException {
    System.err.println("gigabytes of state");
    LargeState.Taken taken = state.measure();
    report.figure(
        "residentOverAllowed",
        (double) taken.mostResident() / (taken.allowed() + (150L << 20)),
        Target.atMost(1));
    report.figure(
        "uploadedOverWritten",
        taken.uploadedOverWritten().stream().mapToDouble(Double::doubleValue).average().orElse(0),
        Target.atMost(3));
    report.figure("mostHeldOverState", taken.mostHeldOverState(), Target.atMost(2.2));
    report.detail("residentMiB", taken.mostResident() >> 20);
    report.detail("uploadedOverWritten", taken.uploadedOverWritten());
  }

  private static void reads(BenchReport report, RandomReads reads)
      throws IOException, InterruptedException {
    System.err.println("random reads, beside an older release");
    RandomReads.Taken taken = reads.measure();
    report.figure("readsOverOlder", taken.presentOverOlder(), Target.atLeast(0.95));
    report.detail("readsPerSecond", taken.present());
    report.detail("readsPerSecondOlder", taken.older());
  }

  private static void kills(BenchReport report, Set<String> parts, RuntimeSettings settings)
      throws IOException, InterruptedException {
    System.err.println("kills");
    boolean leader = parts.contains("leader");
    boolean agent = parts.contains("agent");
    Kills.Felt felt = new Kills(settings).measure(leader, agent);
    if (agent) {
      report.figure("agentRestartFirstRecordMs", felt.agentRestart(), Target.atMost(3_000));
      report.detail("agentKillFirstRecordMs", felt.agentKill());
    }
    if (leader) {
      report.figure("leaderKillLongestGapMs", felt.leaderGap(), Target.atMost(100));
      report.detail("longestGapBeforeTheKillMs", felt.calmGap());
    }
  }
}

package io.cairn.benchmarks.commit;

import io.cairn.benchmarks.commit.CommitRun.Engine;
import io.cairn.benchmarks.commit.CommitRun.Result;
import io.cairn.benchmarks.commit.CommitRun.Setup;
import io.cairn.benchmarks.coordinator.RawRaft;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import io.cairn.benchmarks.sqlcluster.CairnCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bin/bench commit}. */
@Command(
    name = "commit",
    description = {
      "Measures how long a record waits for its exactly-once commit, for one Flink program on Cairn"
          + " and on Flink. The job updates values of 1 kB at a fixed rate. The first round tries"
          + " every interval, and the others repeat the best one of each engine."
    },
    mixinStandardHelpOptions = true)
public final class CommitCommand implements Callable<Integer> {
  /** The processor time is compared at this size and interval, so all rounds include them. */
  private static final int COST_MEGABYTES = 1_000;

  private static final int COST_INTERVAL_MILLIS = 100;

  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final WorkOptions work = new WorkOptions();

  @Option(
      names = "--engines",
      split = ",",
      paramLabel = "ENGINE",
      description = "The engines (CAIRN,CHANGELOG): ${COMPLETION-CANDIDATES}.")
  private List<Engine> engines = List.of(Engine.CAIRN, Engine.CHANGELOG);

  @Option(names = "--megabytes", split = ",", description = "The sizes of the state (10,1000).")
  private List<Integer> sizes = List.of(10, COST_MEGABYTES);

  @Option(names = "--intervals", split = ",", description = "In milliseconds (10,20,100).")
  private List<Integer> intervals = List.of(10, 20, COST_INTERVAL_MILLIS);

  @Option(names = "--store", description = "The store (HDFS): ${COMPLETION-CANDIDATES}.")
  private Store.Kind store = Store.Kind.HDFS;

  @Option(
      names = "--sink",
      description =
          "The sink (NONE): ${COMPLETION-CANDIDATES}. With a real one, the job reads Kafka.")
  private CommitRun.Sink sink = CommitRun.Sink.NONE;

  @Option(
      names = "--rate",
      defaultValue = "2000",
      description = "Updates in a second (${DEFAULT-VALUE}).")
  private int rate;

  @Option(names = "--agents", defaultValue = "1", description = "Of Cairn (${DEFAULT-VALUE}).")
  private int agents;

  @Option(
      names = "--older",
      paramLabel = "DIRECTORY",
      description = "The unpacked release of the engine OLDER.")
  private Path older = CairnCluster.HOME;

  @Option(names = "--rounds", defaultValue = "3", description = "Of all (${DEFAULT-VALUE}).")
  private int rounds;

  @Option(names = "--warmup", defaultValue = "60", description = "Seconds (${DEFAULT-VALUE}).")
  private int warmup;

  @Option(names = "--seconds", defaultValue = "45", description = "Measured (${DEFAULT-VALUE}).")
  private int seconds;

  @Option(names = "--no-floor", description = "Leaves out the bare sync and the bare Raft commit.")
  private boolean withoutFloor;

  private final Map<Setup, List<Result>> results = new LinkedHashMap<>();

  @Override
  public Integer call() throws Exception {
    if (engines.contains(Engine.CAIRN_API) && sink == CommitRun.Sink.NONE) {
      throw new IllegalArgumentException(
          "CAIRN_API needs a real sink; give --sink KAFKA or POSTGRES");
    }
    if (engines.contains(Engine.OLDER) && older.equals(CairnCluster.HOME)) {
      throw new IllegalArgumentException("OLDER needs a release; give --older DIRECTORY");
    }
    BenchReport report = new BenchReport("commit");
    report.setting("store", store);
    report.setting("sink", sink);
    report.setting("rate", rate);
    report.setting("agents", agents);
    report.setting("rounds", rounds + " of " + seconds + " s, each after " + warmup + " s");
    work.run(
        directory -> {
          if (!withoutFloor) {
            measureFloor(directory, report);
          }
          for (int megabytes : sizes) {
            measure(megabytes, directory);
            publish(megabytes, report);
          }
        });
    results.forEach((setup, all) -> report.detail(setup.toString(), all));
    output.publish(report);
    return 0;
  }

  private void measureFloor(Path directory, BenchReport report) throws Exception {
    if (store == Store.Kind.HDFS || store == Store.Kind.REPLICATED_HDFS) {
      try (Store servers = Store.start(store, directory.resolve("floor"))) {
        report.limit("bareHsyncP50Ms", servers.bareSyncMillis());
      }
    }
    report.limit("bareRaftCommitP50Ms", RawRaft.loneCommitMillis(directory));
  }

  private void measure(int megabytes, Path directory) throws IOException, InterruptedException {
    CommitRun run =
        new CommitRun(
            store,
            sink,
            rate,
            agents,
            older,
            Duration.ofSeconds(warmup),
            Duration.ofSeconds(seconds));
    List<Setup> setups = new ArrayList<>();
    intervals.forEach(
        interval -> engines.forEach(engine -> setups.add(new Setup(engine, megabytes, interval))));
    for (int round = 0; round < rounds; round++) {
      for (Setup setup : setups) {
        Result result = run.measure(setup, directory);
        results.computeIfAbsent(setup, first -> new ArrayList<>()).add(result);
        System.err.printf(
            Locale.ROOT,
            "%s: p50 %.0f ms, p99 %.0f ms%n  %.1f commits a second, %.2f cores, %.2f calls of the"
                + " NameNode for a commit, $%.0f a month%n",
            setup,
            result.medianMillis(),
            result.p99Millis(),
            result.commitsPerSecond(),
            result.cores(),
            result.nameNodeCallsPerCommit(),
            result.dollarsPerMonth());
      }
      setups.removeIf(one -> !one.equals(best(one.engine(), megabytes)) && !showsCost(one));
    }
  }

  private static boolean showsCost(Setup setup) {
    return (setup.engine() == Engine.CAIRN || setup.engine() == Engine.CHANGELOG)
        && setup.equals(forCost(setup.engine()));
  }

  private static Setup forCost(Engine engine) {
    return new Setup(engine, COST_MEGABYTES, COST_INTERVAL_MILLIS);
  }

  /** Returns the setup with the shortest median wait in the first round. */
  private Setup best(Engine engine, int megabytes) {
    return results.entrySet().stream()
        .filter(one -> one.getKey().engine() == engine && one.getKey().megabytes() == megabytes)
        .min(Comparator.comparingDouble(one -> one.getValue().get(0).medianMillis()))
        .orElseThrow()
        .getKey();
  }

  private double median(Setup setup, ToDoubleFunction<Result> figure) {
    return Contender.median(rounds(setup, figure));
  }

  private List<Double> rounds(Setup setup, ToDoubleFunction<Result> figure) {
    return results.getOrDefault(setup, List.of()).stream().map(figure::applyAsDouble).toList();
  }

  private double ratio(Setup one, Setup other, ToDoubleFunction<Result> figure) {
    return median(one, figure) / median(other, figure);
  }

  /** Only the job without a real sink has targets. */
  private @Nullable Target atMost(Store.Kind on, double bound) {
    return store == on && sink == CommitRun.Sink.NONE ? Target.atMost(bound) : null;
  }

  private @Nullable Target atMost(double onHdfs, double onS3) {
    return store == Store.Kind.S3 ? atMost(store, onS3) : atMost(Store.Kind.HDFS, onHdfs);
  }

  /**
   * Compares the bills at the longest interval at which Cairn commits as soon as Flink at its best.
   */
  private void publishBill(Setup flink, String suffix, BenchReport report) {
    results.keySet().stream()
        .filter(
            one ->
                one.engine() == Engine.CAIRN
                    && one.megabytes() == flink.megabytes()
                    && ratio(one, flink, Result::medianMillis) <= 1)
        .max(Comparator.comparingInt(Setup::intervalMillis))
        .ifPresent(
            cairn ->
                report.metric(
                    "bill" + suffix,
                    ratio(cairn, flink, Result::dollarsPerMonth),
                    atMost(Store.Kind.S3, 0.2)));
  }

  private void publish(int megabytes, BenchReport report) {
    String size = megabytes + "MB";
    for (Engine engine : engines) {
      Setup best = best(engine, megabytes);
      String name = engine.name().toLowerCase(Locale.ROOT) + size;
      report.metric(name + "IntervalMs", best.intervalMillis(), null);
      report.metric(name + "P50Ms", median(best, Result::medianMillis), null);
      report.range(name + "P50Ms", rounds(best, Result::medianMillis));
      report.metric(name + "P99Ms", median(best, Result::p99Millis), null);
      report.range(name + "P99Ms", rounds(best, Result::p99Millis));
    }
    if (!engines.contains(Engine.CAIRN)) {
      return;
    }
    Setup cairn = best(Engine.CAIRN, megabytes);
    if (megabytes != sizes.get(0)) {
      double growth = ratio(cairn, best(Engine.CAIRN, sizes.get(0)), Result::medianMillis);
      report.metric(
          "p50With" + size + "To" + sizes.get(0) + "MB", growth, atMost(Store.Kind.HDFS, 1.3));
    }
    if (engines.contains(Engine.OLDER)) {
      Setup other = new Setup(Engine.OLDER, megabytes, cairn.intervalMillis());
      double cost = ratio(cairn, other, result -> result.cores() / result.commitsPerSecond());
      report.metric("processorTimePerCommitToOlder" + size, cost, atMost(Store.Kind.HDFS, 0.6));
    }
    if (engines.contains(Engine.CHANGELOG)) {
      Setup flink = best(Engine.CHANGELOG, megabytes);
      String suffix = "ToChangelog" + size;
      report.metric("p50" + suffix, ratio(cairn, flink, Result::medianMillis), atMost(0.25, 0.35));
      report.metric("p99" + suffix, ratio(cairn, flink, Result::p99Millis), atMost(0.4, 0.5));
      if (store == Store.Kind.S3) {
        publishBill(flink, suffix, report);
      }
    }
    Setup costly = forCost(Engine.CAIRN);
    if (megabytes == COST_MEGABYTES && results.containsKey(costly)) {
      double calls = median(costly, Result::nameNodeCallsPerCommit);
      report.metric("nameNodeCallsPerCheckpoint", calls, atMost(Store.Kind.HDFS, 0.5));
      if (engines.contains(Engine.CHANGELOG)) {
        double cores = ratio(costly, forCost(Engine.CHANGELOG), Result::cores);
        report.metric("processorTimeToChangelog", cores, atMost(Store.Kind.HDFS, 1));
      }
    }
  }
}

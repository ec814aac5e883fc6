package io.cairn.benchmarks.nexmark;

import io.cairn.benchmarks.nexmark.QueryRun.Rates;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bin/bench nexmark}, which compares Cairn with Flink on Nexmark queries. */
@Command(
    name = "nexmark",
    description = {
      "Compares Cairn with Apache Flink (with RocksDB) on the Nexmark queries 0, 5, 7, 8, 11"
          + " and 20. The two systems take turns, each in its own process. The result is the"
          + " number of events per second of processor time, both without checkpoints and with a"
          + " checkpoint every second."
    },
    mixinStandardHelpOptions = true)
public final class NexmarkCommand implements Callable<Integer> {
  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final WorkOptions place = new WorkOptions();

  @Option(
      names = "--queries",
      paramLabel = "N",
      split = ",",
      defaultValue = "0,5,7,8,11,20",
      description = "The queries to run (default ${DEFAULT-VALUE}).")
  private List<Integer> queries = List.of();

  @Option(
      names = "--events",
      paramLabel = "N",
      defaultValue = "3000000",
      description = "The number of events in each run (default ${DEFAULT-VALUE}).")
  private long events;

  @Option(
      names = "--per-second",
      paramLabel = "N",
      defaultValue = "100000",
      description = "The number of events per second of event time (default ${DEFAULT-VALUE}).")
  private long perSecond;

  @Option(
      names = "--warmup",
      paramLabel = "N",
      defaultValue = "2",
      description = "The number of warm-up runs in each process (default ${DEFAULT-VALUE}).")
  private int warmup;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "3",
      description = "How often each system is measured; the median is reported (default 3).")
  private int rounds;

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport("nexmark");
    report.setting("events", events);
    report.setting("events in a second", perSecond);
    report.setting("parallelism", 2);
    report.setting("runs before", warmup);
    report.setting("rounds", rounds);
    place.run(work -> measure(work, report));
    output.publish(report);
    return 0;
  }

  private void measure(Path work, BenchReport report) throws Exception {
    for (int query : queries) {
      QueryRun run = new QueryRun(query, events, perSecond, warmup);
      List<Rates> cairn = new ArrayList<>();
      List<Rates> flink = new ArrayList<>();
      for (int round = 0; round < rounds; round++) {
        cairn.add(run.by(Contender.cairn(CairnNexmark.class, work), work));
        flink.add(run.by(Contender.flink("flink", "FlinkNexmark", work), work));
        System.err.printf(
            "query %d%n  Cairn %s%n  Flink %s%n", query, cairn.get(round), flink.get(round));
      }
      for (boolean checkpoints : new boolean[] {false, true}) {
        Function<Rates, Double> rate =
            checkpoints ? Rates::withCheckpoints : Rates::withoutCheckpoints;
        double ours = Contender.median(cairn.stream().map(rate).toList());
        double theirs = Contender.median(flink.stream().map(rate).toList());
        String name = "q" + query + (checkpoints ? "Checkpoints" : "");
        report.metric(name + "PerSecondAndCore", ours, null);
        report.limit(name + "PerSecondAndCoreOfFlink", theirs);
        report.metric(name + "OverFlink", ours / theirs, Target.atLeast(query == 0 ? 1 : 2));
      }
    }
  }
}

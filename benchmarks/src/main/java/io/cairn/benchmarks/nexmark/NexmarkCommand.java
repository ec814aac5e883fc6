package io.cairn.benchmarks.nexmark;

import io.cairn.benchmarks.nexmark.QueryRun.Rates;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import io.cairn.benchmarks.sqlcluster.SqlComparison;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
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
          + " checkpoint every second.",
      "",
      "With --sql, the same Flink SQL runs on clusters of Flink and of Cairn, with the settings of"
          + " the public Nexmark suite and a checkpoint every 10 s. The outputs must agree."
    },
    mixinStandardHelpOptions = true)
public final class NexmarkCommand implements Callable<Integer> {
  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final WorkOptions place = new WorkOptions();

  @ArgGroup(exclusive = false)
  private @Nullable SqlComparison sql;

  @Option(
      names = "--queries",
      paramLabel = "N",
      split = ",",
      description =
          "The queries to run (default 0,5,7,8,11,20; "
              + "with --sql, 0,4,5,7,9,11,16,18,20 of 0 to 22).")
  private List<Integer> queries = new ArrayList<>();

  @Option(
      names = "--events",
      paramLabel = "N",
      description =
          "The number of events in each run (default 3000000). With --sql, each query has its"
              + " own default, which grows until every run has two checkpoints.")
  private @Nullable Long events;

  @Option(
      names = "--per-second",
      paramLabel = "N",
      description =
          "The number of events per second of event time (default 100000; with --sql but"
              + " without --cluster, 10000000).")
  private @Nullable Long perSecond;

  @Option(
      names = "--warmup",
      paramLabel = "N",
      description = "The number of warm-up runs in each process (default 2), without --sql.")
  private @Nullable Integer warmup;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "How often each system is measured; the median is reported (default 3; with --sql, 1).")
  private @Nullable Integer rounds;

  /**
   * How much is measured.
   *
   * @param perSecond the number of events per second of event time
   */
  record Size(long events, long perSecond, int warmup, int rounds) {}

  @Override
  public Integer call() throws Exception {
    SqlComparison comparison = sql;
    if (comparison != null) {
      BenchReport report = new BenchReport(comparison.suite());
      var request =
          new SqlComparison.Request(
              queries, events, perSecond, Objects.requireNonNullElse(rounds, 1));
      place.run(work -> comparison.measure(request, work, report));
      output.publish(report);
      return 0;
    }
    Size size =
        new Size(
            Objects.requireNonNullElse(events, 3_000_000L),
            Objects.requireNonNullElse(perSecond, 100_000L),
            Objects.requireNonNullElse(warmup, 2),
            Objects.requireNonNullElse(rounds, 3));
    BenchReport report = new BenchReport("nexmark");
    report.setting("events", size.events());
    report.setting("events in a second", size.perSecond());
    report.setting("parallelism", 2);
    report.setting("runs before", size.warmup());
    report.setting("rounds", size.rounds());
    place.run(work -> measure(size, work, report));
    output.publish(report);
    return 0;
  }

  private void measure(Size size, Path work, BenchReport report) throws Exception {
    for (int query : queries.isEmpty() ? List.of(0, 5, 7, 8, 11, 20) : queries) {
      QueryRun run = new QueryRun(query, size.events(), size.perSecond(), size.warmup());
      List<Rates> cairn = new ArrayList<>();
      List<Rates> flink = new ArrayList<>();
      for (int round = 0; round < size.rounds(); round++) {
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

package io.cairn.benchmarks.release;

import io.cairn.benchmarks.nexmark.NexmarkWorker;
import io.cairn.benchmarks.release.AlternatingPairs.Side;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.WorkOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code bin/bench forms}, which compares the speed of two ways to write a job. In the
 * long form of the job API, each step is an explicit operator. The short form expresses the same
 * job more concisely.
 */
@Command(
    name = "forms",
    description = {
      "Compares the short and the long form of the job API on the Nexmark queries 0, 5 and 7."
          + " The two forms run alternately, in pairs. The result is the median ratio of their"
          + " rates."
    },
    mixinStandardHelpOptions = true)
public final class FormsCommand implements Callable<Integer> {
  private static final double LEAST_RATIO = 0.97;

  @Mixin private final ReportOptions output = new ReportOptions();
  @Mixin private final WorkOptions place = new WorkOptions();

  @Option(names = "--rounds", defaultValue = "12", description = "Pairs of runs (default 12).")
  private int rounds;

  @Option(
      names = "--events",
      defaultValue = "3000000",
      description = "Events in each run (default 3000000).")
  private int events;

  @Override
  public Integer call() throws Exception {
    BenchReport report = new BenchReport("forms");
    report.setting("rounds", rounds);
    report.setting("events", events);
    place.run(work -> measure(work, report));
    output.publish(report);
    return 0;
  }

  private void measure(Path work, BenchReport report) throws IOException {
    List<String> worker = Contender.cairn(NexmarkWorker.class, work);
    for (int query : List.of(0, 5, 7)) {
      String name = "Q" + query;
      String request = query + " " + events;
      AlternatingPairs measured =
          AlternatingPairs.measure(
              name, new Side(worker, request + " long"), new Side(worker, request), rounds, work);
      report.metric(name + " shortOverLong", measured.medianRatio(), Target.atLeast(LEAST_RATIO));
      report.detail(name, measured.pairs());
    }
  }
}

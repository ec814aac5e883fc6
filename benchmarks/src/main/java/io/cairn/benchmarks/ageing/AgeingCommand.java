package io.cairn.benchmarks.ageing;

import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.ReportOptions;
import io.cairn.benchmarks.report.Target;
import io.cairn.servers.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bin/bench ageing}. */
@Command(
    name = "ageing",
    description = {
      "Gives a cluster the checkpoints, jobs, restarts and failovers of years, and samples whatever"
          + " could grow. Exits with 1 if a value grows beyond its bound, or if output is wrong. It"
          + " needs Linux and PostgreSQL."
    },
    mixinStandardHelpOptions = true)
public final class AgeingCommand implements Callable<Integer> {
  private static final String ROW = "%-33s %8s %8s %5s %8s %8s %s%n";

  @Mixin private final ReportOptions output = new ReportOptions();

  @Option(
      names = "--short",
      description = "A run of about two minutes, which finds only fast growth.")
  private boolean brief;

  @Option(
      names = "--outbox",
      description =
          "Only compare the barriers of two state stores with an outbox, after 1,000 and after"
              + " 100,000 checkpoints. This needs no cluster.")
  private boolean outbox;

  @Option(
      names = "--flink-home",
      paramLabel = "DIRECTORY",
      description = "An installation of Flink. Default: the jars that bin/bench has collected.")
  private Path flinkHome =
      Path.of(System.getProperty("cairn.home", ""), "benchmarks", "flink-home", "target", "lib");

  @Option(names = "--keep", description = "Keeps the data, the logs and the heaps' histograms.")
  private boolean keep;

  @Override
  public Integer call() throws Exception {
    if (outbox) {
      return measureOutbox();
    }
    if (!PostgresServer.possible()) {
      System.err.println("bench: the jobs write to PostgreSQL; install the package postgresql");
      return 2;
    }
    AgeingPlan plan = brief ? AgeingPlan.SHORT : AgeingPlan.LONG;
    BenchReport report = new BenchReport("ageing");
    long begun = System.nanoTime();
    try (OutputTable table = OutputTable.start();
        AgeingCluster cluster = AgeingCluster.start(plan.heapMebibytes(), keep);
        DeliveryJobs delivery = new DeliveryJobs(cluster, table)) {
      if (keep) {
        System.err.println("kept: " + cluster.processes().directory());
      }
      AgeingRun run = new AgeingRun(plan, cluster, table, delivery, flinkHome);
      Path log = cluster.processes().directory().resolve("samples.txt");
      List<Sample> samples = run.run(sample -> note(sample, begun, log));
      List<Trend> trends =
          Trend.of(samples).stream().filter(trend -> plan.judges(trend.series())).toList();
      print(trends, plan);
      run.finish(report);
      long growing = trends.stream().filter(trend -> !trend.passes(plan.level())).count();
      report.metric("values that grow", (double) growing, Target.atMost(0));
      report.metric("seconds", (double) secondsSince(begun), null);
      report.detail("ages", samples.stream().map(Sample::age).toList());
      report.detail("samples", samples.stream().map(Sample::values).toList());
      output.publish(report);
      return growing == 0 ? 0 : 1;
    }
  }

  private int measureOutbox() throws IOException {
    BenchReport report = new BenchReport("ageing");
    Path work = Files.createTempDirectory("cairn-ageing-");
    try {
      boolean level = OutboxBarriers.measure(work, report);
      output.publish(report);
      return level ? 0 : 1;
    } finally {
      Directories.delete(work);
    }
  }

  private static long secondsSince(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos);
  }

  /** Reports the progress, and saves the sample in case the run does not reach its end. */
  private static void note(Sample sample, long begun, Path log) {
    Events events = sample.age().events();
    System.err.printf(
        "%5d s: %d checkpoints, %d jobs, %d restarts, %d leader changes%n",
        secondsSince(begun),
        events.checkpoints(),
        events.jobs(),
        events.restarts(),
        events.leaderChanges());
    try {
      Files.writeString(
          log, sample.values() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void print(List<Trend> trends, AgeingPlan plan) {
    System.out.printf("%nThe second and the last tenth, and the slope in 100,000 checkpoints:%n%n");
    System.out.printf(ROW, "value", "second", "last", "ratio", "slope", "bound", "");
    for (Trend trend : trends) {
      System.out.printf(
          ROW,
          trend.series(),
          digits(trend.early()),
          digits(trend.late()),
          String.format(Locale.ROOT, "%.2f", trend.late() / trend.early()),
          digits(trend.slope()),
          Double.isNaN(trend.bound()) ? "x " + plan.level() : digits(trend.bound()),
          trend.passes(plan.level()) ? "ok" : "BAD");
    }
  }

  private static String digits(double value) {
    boolean fraction = Math.abs(value) < 10 && value != Math.rint(value);
    return String.format(Locale.ROOT, fraction ? "%.2f" : "%.0f", value);
  }
}

package io.cairn.cli.demo;

import io.cairn.admin.AdminException;
import io.cairn.cli.CliException;
import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.Words;
import io.cairn.examples.flights.BadLinePolicy;
import io.cairn.examples.flights.FlightsCsv;
import io.cairn.examples.flights.FlightsCsvException;
import io.cairn.examples.flights.verdict.CommittedOutput;
import io.cairn.examples.flights.verdict.ExpectedResults;
import io.cairn.examples.flights.verdict.OutputVerdict;
import io.cairn.localcluster.ChildFailedException;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.DemoSurroundings;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.StoreChoice;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn demo}. It runs a job on a local cluster, kills processes while
 * checkpoints are in progress, and then checks the job's output.
 */
@Command(
    name = "demo",
    description = {
      "Kill the leader and an agent in mid-checkpoint; check the result.",
      "",
      "Runs a local cluster (HDFS, three coordinators, two agents) with the job"
          + " flight-delays. The exit code is 0 only if the output is exact.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  cairn demo",
      "  cairn demo --kill leader --seed 7 --json out.json",
      "  cairn demo --input flights.csv --repeat 100 --on-broken-line skip"
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class DemoCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  /**
   * The name of another demo, {@code kafka} or {@code flink}. Those demos need other libraries, so
   * in a source checkout {@code bin/cairn} starts them directly, and this class never sees the
   * name. If this field is set, the named demo is therefore not available, and the command reports
   * an error.
   */
  @Parameters(
      arity = "0..1",
      paramLabel = "DEMO",
      description =
          "Run another demo, which needs a source checkout: 'kafka' goes from topic to topic, and"
              + " 'flink' compares the loss of the leader on Flink and on Cairn.")
  private @Nullable String other;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "45",
      description =
          "The shortest duration of the run (default ${DEFAULT-VALUE}). The input also lasts"
              + " until the cluster has recovered from each kill.")
  private int seconds;

  @Option(
      names = "--kill",
      paramLabel = "WHOM",
      defaultValue = "both",
      description = "leader, agent, both or none (default ${DEFAULT-VALUE}).")
  private DemoSettings.Kill kill = DemoSettings.Kill.BOTH;

  @Option(
      names = "--store",
      paramLabel = "STORE",
      converter = StoreChoice.Converter.class,
      description = StoreChoice.OPTION)
  private StoreChoice store = StoreChoice.usual();

  @Option(names = "--input", paramLabel = "CSV", description = InputFile.OPTION)
  private @Nullable Path input;

  @Option(
      names = "--repeat",
      paramLabel = "N",
      defaultValue = "10",
      description = "How often the input is read (default ${DEFAULT-VALUE}).")
  private int repeat;

  @Option(
      names = "--on-broken-line",
      paramLabel = "POLICY",
      defaultValue = "fail",
      description =
          "What to do with an input line that cannot be parsed: skip or fail (default"
              + " ${DEFAULT-VALUE}).")
  private BadLinePolicy onBrokenLine = BadLinePolicy.FAIL;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write all measurements to this file as JSON.")
  private @Nullable Path json;

  @Option(names = "--keep", description = "Keep the directory with logs, configurations and data.")
  private boolean keep;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "The random seed that chooses the moments of the kills (default ${DEFAULT-VALUE}).")
  private long seed;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (other != null) {
      throw new CliException(
          ExitCode.USAGE,
          other.matches("kafka|flink")
              ? "the release archive contains no %s; in a source checkout, run 'bin/cairn demo %s'"
                  .formatted(other.equals("kafka") ? "Kafka broker" : "Flink", other)
              : "there is no demo '" + other + "'; give 'kafka', 'flink', or no argument");
    }
    DemoSettings settings = settings();
    DemoReport report = new DemoReport(settings);
    long start = System.nanoTime();
    int code;
    try (Narrator narrator = narrator()) {
      code = run(settings, narrator, report);
    }
    report.seconds((System.nanoTime() - start) / 1e9);
    if (json != null) {
      Files.writeString(json, report.toString());
    }
    return code;
  }

  private DemoSettings settings() {
    if (seconds < 1 || repeat < 1) {
      throw new CliException(
          ExitCode.USAGE,
          "--seconds and --repeat should be at least 1, but are " + seconds + " and " + repeat);
    }
    if (json != null && !InputFile.writable(json)) {
      throw new CliException(ExitCode.USAGE, "--json: " + json + " cannot be written");
    }
    Path file = InputFile.find(input);
    try {
      FlightsCsv checked = FlightsCsv.check(file, onBrokenLine);
      if (checked.brokenLines() > 0) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(
            "cairn: "
                + checked.brokenLines()
                + " lines cannot be parsed and are skipped, the first is line "
                + checked.firstBroken());
      }
      return new DemoSettings(
          seconds,
          kill,
          store,
          file,
          checked.flights(),
          repeat,
          onBrokenLine == BadLinePolicy.SKIP,
          seed,
          keep);
    } catch (FlightsCsvException e) {
      throw new CliException(ExitCode.USAGE, "--input: " + e.getMessage(), e);
    }
  }

  private Narrator narrator() {
    PrintWriter out = spec.commandLine().getOut();
    if (!Colours.terminal()) {
      return new PlainNarrator(out);
    }
    Narrator live = new LiveNarrator(out, Colours.wanted());
    Runtime.getRuntime().addShutdownHook(new Thread(live::close, "terminal-restore"));
    return live;
  }

  private static int run(DemoSettings settings, Narrator narrator, DemoReport report)
      throws IOException, InterruptedException {
    ClusterPlan plan =
        settings
            .store()
            .of(ClusterPlan.small("cairn-demo", settings.store().made(), settings.keep()))
            .withUploadLimits(UploadLimits.OF_AGENTS);
    narrator.say(
        Words.count(settings.flights(), "flight")
            + ", read "
            + Words.count(settings.repeat(), "time")
            + "; seed "
            + settings.seed());
    int code;
    String used;
    try (LocalCluster cluster = LocalCluster.create(plan, new DemoSurroundings(), narrator::say)) {
      if (settings.keep()) {
        narrator.say("everything is kept in " + cluster.directory());
      }
      code = runOn(cluster, settings, narrator, report);
      used = cluster.store();
    }
    if (!settings.keep() && !used.isEmpty()) {
      settings.store().clean(used);
    }
    return code;
  }

  private static int runOn(
      LocalCluster cluster, DemoSettings settings, Narrator narrator, DemoReport report)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    try {
      cluster.start();
      StatusBlock block = new StatusBlock(cluster, Colours.wanted());
      DemoRun run = new DemoRun(settings, cluster, narrator, block);
      try {
        run.run(start);
      } finally {
        report.add(run);
      }
      return judge(settings, cluster, run, narrator, report);
    } catch (DemoFailedException | ChildFailedException | AdminException e) {
      if (cluster.interrupted()) {
        report.failure("interrupted");
        return ExitCode.FAILED;
      }
      report.failure(String.valueOf(e.getMessage()));
      narrator.say("FAILED: " + e.getMessage());
      return ExitCode.FAILED;
    }
  }

  private static int judge(
      DemoSettings settings,
      LocalCluster cluster,
      DemoRun run,
      Narrator narrator,
      DemoReport report)
      throws IOException {
    narrator.say("comparing the committed output with a direct computation");
    ExpectedResults expected =
        ExpectedResults.of(settings.input(), settings.repeat(), settings.skipBroken());
    URI committed = URI.create(FlightDelaysJob.output(cluster) + "/committed");
    OutputVerdict verdict =
        OutputVerdict.of(
            expected,
            CommittedOutput.read(reader -> settings.store().read(committed, reader::read)));
    report.add(verdict);
    narrator.say(verdict.summary());
    verdict.first().forEach(difference -> narrator.say("  " + difference));
    List<String> failures = new ArrayList<>();
    run.faults().forEach(fault -> fault.failure().ifPresent(failures::add));
    failures.forEach(why -> narrator.say("FAILED: " + why));
    if (!failures.isEmpty()) {
      report.failure(String.join("; ", failures));
    }
    boolean good = verdict.exact() && failures.isEmpty();
    narrator.say(good ? "VERDICT: exact" : "VERDICT: this run failed");
    return good ? ExitCode.OK : ExitCode.FAILED;
  }
}

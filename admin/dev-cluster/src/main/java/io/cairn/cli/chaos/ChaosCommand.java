package io.cairn.cli.chaos;

import io.cairn.api.JobDefinitionException;
import io.cairn.cli.CliException;
import io.cairn.cli.admin.AdminException;
import io.cairn.cli.admin.TypedJars;
import io.cairn.cli.cluster.ChildFailedException;
import io.cairn.cli.cluster.ClusterPlan;
import io.cairn.cli.cluster.LocalCluster;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import io.cairn.trial.JobTrial;
import io.cairn.trial.Proof;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn chaos}, which checks that a job commits the same output with and without
 * faults.
 */
@Command(
    name = "chaos",
    description = {
      "Check that a job's output stays exact when processes die.",
      "",
      "Runs the job without faults, then with task failures in this process, and then on a"
          + " local cluster whose processes are killed and paused. The committed output of all"
          + " runs is compared, so the input must be bounded. The exit code is 0 only if every"
          + " run is exact. Otherwise the command says what differs, since when, and which"
          + " operator is the likely cause.",
      ""
    },
    footer = {
      "",
      "Example:",
      "  cairn chaos ${sys:cairn.examples:-examples/target/cairn-examples-*.jar} \\",
      "    --class io.cairn.examples.wordcount.WordCount --set input=file:///tmp/text"
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ChaosCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "JAR",
      arity = "1..*",
      hideParamSyntax = true,
      description =
          "The jar with the job's classes. If several jars are given, those with sources,"
              + " Javadoc or tests are ignored.")
  private List<Path> jars = new ArrayList<>();

  @Option(
      names = "--class",
      required = true,
      paramLabel = "CLASS",
      description = "The class that implements io.cairn.api.Job.")
  private String entryClass = "";

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "An argument of the job; may be repeated.")
  private Map<String, String> arguments = new LinkedHashMap<>();

  @Option(
      names = "--output",
      paramLabel = "KEY[=NAME]",
      defaultValue = "output",
      description =
          "The job's argument that names its output directory (default ${DEFAULT-VALUE})."
              + " Each run gets a directory of its own. If the argument names a topic or a table"
              + " instead, give an existing one as NAME; each run then gets a new one modelled"
              + " on NAME.")
  private String output = "";

  @Option(
      names = "--ignore",
      paramLabel = "REGEX",
      description =
          "Ignore the text that matches REGEX when records are compared, such as a timestamp.")
  private @Nullable String ignored;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      defaultValue = "5",
      description = "How long faults are injected into the cluster (default ${DEFAULT-VALUE}).")
  private double minutes;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "The random seed that chooses the faults (default ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write an HTML report to this file.")
  private @Nullable Path report;

  @Option(names = "--keep", description = "Keep the directory with logs and all output.")
  private boolean keep;

  @Override
  public Integer call() throws Exception {
    Path jar = TypedJars.chosen(jars);
    if (!Files.isRegularFile(jar)) {
      throw new CliException(ExitCode.USAGE, jar + ": there is no such jar");
    }
    if (minutes < 0 || arguments.containsKey(output)) {
      throw new CliException(
          ExitCode.USAGE,
          minutes < 0
              ? "--minutes should not be negative"
              : "--set " + output + ": remove this option; each run gets its own output location");
    }
    PrintWriter out = spec.commandLine().getOut();
    TrialPage page = new TrialPage(entryClass);
    int code = ExitCode.FAILED;
    try (LoadedJob loaded = LoadedJob.of(jar, entryClass)) {
      say(out, "running the job in this process, and failing its tasks at random moments");
      Proof proof = trial(loaded).check();
      page.proof(proof);
      say(out, proof.toString());
      code = minutes == 0 ? ExitCode.OK : onCluster(jar, proof, page, out);
    } catch (JobDefinitionException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    } catch (AssertionError e) {
      page.wrong(String.valueOf(e.getMessage()));
      say(out, String.valueOf(e.getMessage()));
    }
    say(out, code == ExitCode.OK ? "VERDICT: exact" : "VERDICT: not exact");
    if (report != null) {
      Files.writeString(report, page.html(code == ExitCode.OK));
    }
    return code;
  }

  private JobTrial trial(LoadedJob loaded) {
    String[] place = output.split("=", 2);
    JobTrial trial =
        place.length == 1
            ? JobTrial.of(loaded.job()).outputArgument(output)
            : JobTrial.of(loaded.job()).outputLike(place[0], place[1]);
    arguments.forEach(trial::set);
    String regex = ignored;
    if (regex != null) {
      Pattern pattern = pattern(regex);
      trial.comparing(record -> pattern.matcher(record).replaceAll("…"));
    }
    return trial;
  }

  private static Pattern pattern(String regex) {
    try {
      return Pattern.compile(regex);
    } catch (PatternSyntaxException e) {
      throw new CliException(ExitCode.USAGE, "--ignore: " + e.getDescription() + ": " + regex, e);
    }
  }

  private int onCluster(Path jar, Proof proof, TrialPage page, PrintWriter out) throws Exception {
    ClusterPlan plan = ClusterPlan.small("cairn-chaos", ClusterPlan.Store.FILE, keep);
    try (LocalCluster cluster = LocalCluster.create(plan, line -> say(out, line))) {
      try {
        cluster.start();
        ClusterTrial trial =
            new ClusterTrial(
                cluster, new ClusterTrial.Work(jar, entryClass), proof, new Random(seed));
        return rounds(trial, page, out);
      } catch (ChildFailedException | AdminException e) {
        if (cluster.interrupted()) {
          return ExitCode.FAILED;
        }
        throw CliException.inLines(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
      } finally {
        if (keep) {
          say(out, "everything is kept in " + cluster.directory());
        }
      }
    }
  }

  private int rounds(ClusterTrial trial, TrialPage page, PrintWriter out) throws Exception {
    long until = System.nanoTime() + (long) (minutes * TimeUnit.MINUTES.toNanos(1));
    int number = 0;
    int faults = 0;
    // A short job can finish before any fault is injected. Such a run proves nothing, so continue
    // until at least one run has had a fault.
    while (faults == 0 || System.nanoTime() < until) {
      Round round = trial.next();
      page.round(round);
      faults += round.faults().size();
      String how =
          round.faults().isEmpty() ? "without faults" : Words.count(round.faults().size(), "fault");
      number++;
      say(
          out,
          "run %d on the cluster, %s: %s, %s"
              .formatted(
                  number,
                  how,
                  Words.millis(round.millis()),
                  round.wrong().isEmpty() ? "exact" : "not exact"));
      if (round.wrong().isPresent()) {
        round.faults().forEach(one -> say(out, "  " + TrialPage.describe(one)));
        say(out, "  " + round.wrong().get());
        return ExitCode.FAILED;
      }
    }
    return ExitCode.OK;
  }

  /** Prints a text that may have several lines, such as a description of how two outputs differ. */
  static void say(PrintWriter out, String text) {
    text.lines().forEach(out::println);
    out.flush();
  }
}

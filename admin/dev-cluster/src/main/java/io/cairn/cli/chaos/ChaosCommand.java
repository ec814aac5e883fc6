package io.cairn.cli.chaos;

import io.cairn.admin.AdminException;
import io.cairn.api.JobDefinitionException;
import io.cairn.cli.CliException;
import io.cairn.cli.changes.TypedJars;
import io.cairn.cli.flink.FlinkOptions;
import io.cairn.cli.flink.ProgramTemplate;
import io.cairn.localcluster.ChildFailedException;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.ExitCode;
import io.cairn.trial.JobTrial;
import io.cairn.trial.Proof;
import java.io.IOException;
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
import picocli.CommandLine.Mixin;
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
      "Runs the job without faults, then with task failures, rescales and late inputs in this"
          + " process, and then on a local cluster whose processes are killed and paused. Each"
          + " serializer must give back what it was given. The committed output of all"
          + " runs is compared, so the input must be bounded. The exit code is 0 only if every"
          + " run is exact. Otherwise the command says what differs, since when, and which"
          + " operator is the likely cause.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  cairn chaos ${sys:cairn.examples:-examples/target/cairn-examples-*.jar} \\",
      "    --class io.cairn.examples.wordcount.WordCount --set input=file:///tmp/text",
      "  cairn chaos --flink orders.jar -- --output '$${output}'"
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ChaosCommand implements Callable<Integer> {
  /** Two agents with this many slots can hold a job of 64 operator chains at parallelism 8. */
  private static final int SLOTS = 256;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "JAR",
      arity = "1..*",
      hideParamSyntax = true,
      description =
          "The jar with the job's classes. If several jars are given, those with sources,"
              + " Javadoc or tests are ignored. With --flink, this is a SQL file, or a jar"
              + " followed by -- and the program's arguments.")
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--class",
      paramLabel = "CLASS",
      description =
          "The class that implements io.cairn.api.Job. With --flink, the main class (default:"
              + " from the jar's manifest).")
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

  @Option(
      names = "--flink",
      description =
          "Test a Flink job that writes files. In its arguments or its SQL, $${output} stands for"
              + " the output directory of each run, and $${KEY} for a value from --set.")
  private boolean flink;

  @Mixin private FlinkOptions flinkOptions = new FlinkOptions();

  @Override
  public Integer call() throws Exception {
    if (minutes < 0 || arguments.containsKey(output)) {
      throw new CliException(
          ExitCode.USAGE,
          minutes < 0
              ? "--minutes should not be negative"
              : "--set " + output + ": remove this option; each run gets its own output location");
    }
    PrintWriter out = spec.commandLine().getOut();
    TrialPage page = new TrialPage(entryClass.isEmpty() ? words.get(0) : entryClass);
    int code = ExitCode.FAILED;
    try (TestedJob loaded = flink ? loadFlinkJob() : loadJob()) {
      say(out, "running the job in this process, with task failures at random moments");
      Proof proof = trial(loaded).check();
      page.proof(proof);
      say(out, proof.toString());
      proof.notes().forEach(note -> say(out, "  note: " + note));
      code = minutes == 0 ? ExitCode.OK : onCluster(loaded, proof, page, out);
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

  private TestedJob loadJob() throws IOException {
    if (entryClass.isEmpty()) {
      throw new CliException(
          ExitCode.USAGE, "give the job's class with --class CLASS, or --flink for a Flink job");
    }
    for (String option : List.of("--flink-home", "--library", "-D")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new CliException(
            ExitCode.USAGE, option + " is only for Flink jobs; add --flink, or leave it out");
      }
    }
    Path jar = TypedJars.chosen(words.stream().map(Path::of).toList());
    if (!Files.isRegularFile(jar)) {
      throw new CliException(ExitCode.USAGE, jar + ": there is no such jar");
    }
    return LoadedJob.of(jar, entryClass);
  }

  private TestedJob loadFlinkJob() throws IOException {
    if (output.contains("=")) {
      throw new CliException(
          ExitCode.USAGE,
          "--output "
              + output
              + ": only the files of a Flink job can be compared; add a file sink");
    }
    var source =
        ProgramTemplate.Source.read(
            Path.of(words.get(0)), entryClass, words.subList(1, words.size()));
    if (!source.uses(output)) {
      throw new CliException(
          ExitCode.USAGE,
          ("each run needs its own output directory; write '${%s}' for it in the SQL, or in the"
                  + " program's arguments after --")
              .formatted(output));
    }
    return new LoadedFlinkJob(ProgramTemplate.open(source, flinkOptions));
  }

  private JobTrial trial(TestedJob loaded) {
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

  private int onCluster(TestedJob job, Proof proof, TrialPage page, PrintWriter out)
      throws Exception {
    ClusterPlan small = ClusterPlan.small("cairn-chaos", ClusterPlan.Store.FILE, keep);
    ClusterPlan plan = small.withAgents(small.agents(), SLOTS, small.agentJvm());
    try (LocalCluster cluster = LocalCluster.create(plan, line -> say(out, line))) {
      try {
        cluster.start();
        ClusterTrial trial = new ClusterTrial(cluster, job, proof, new Random(seed));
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
      number++;
      say(out, "run %d on the cluster: %s".formatted(number, round.summary()));
      if (round.wrong().isPresent()) {
        round.faults().forEach(one -> say(out, "  " + TrialPage.describe(one)));
        say(out, round.wrong().get().indent(2));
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

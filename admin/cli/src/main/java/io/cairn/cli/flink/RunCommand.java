package io.cairn.cli.flink;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn flink run}, which takes the place of {@code flink run}. */
@Command(
    name = "run",
    description = {
      "Run a Flink program from its jar, as 'flink run' does.",
      "",
      "The program's main method runs in this process, and each job that it executes is"
          + " submitted. A job starts without state, unless -s or --continue is given. Without -d,"
          + " the command waits until the job has ended, and the exit code is 1 if it has failed.",
      "",
      "The words after JAR go to the program. Only -c, -p, -s, -n, -d, -D, --coordinators and"
          + " --flink-home may also come directly after JAR; write -- before them if they are meant"
          + " for the program."
    },
    footer = {
      "",
      "Examples:",
      "  cairn flink run -d -p 4 orders.jar --input file:///data/orders",
      "  cairn flink run -c io.acme.Orders -s hdfs://nn/savepoint-1a2b orders.jar"
    },
    preprocessor = ProgramArguments.class,
    mixinStandardHelpOptions = true)
final class RunCommand implements Callable<Integer> {
  @Mixin private JobOptions job = new JobOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JAR", description = "The jar with the program.")
  private Path jar = Path.of("");

  @Parameters(
      index = "1..*",
      paramLabel = "ARGUMENT",
      description = "The arguments of the program's main method.")
  private List<String> arguments = new ArrayList<>();

  @Option(
      names = {"-c", "--class"},
      paramLabel = "CLASS",
      description = "The class with the main method (default: the one in the jar's manifest).")
  private @Nullable String mainClass;

  @Option(
      names = {"-d", "--detached"},
      description = "Return once the job runs, without waiting for its end.")
  private boolean detached;

  @Option(
      names = {"-sae", "--shutdownOnAttachedExit"},
      description = "Cancel the job if this command is interrupted while it waits.")
  private boolean cancelOnExit;

  @Option(
      names = {"-t", "--target", "-m", "--jobmanager"},
      hidden = true,
      description = "Is refused, unless it is 'cairn': it names a cluster of Flink.")
  private String target = "cairn";

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!target.equals("cairn")) {
      throw new CliException(
          ExitCode.USAGE,
          "'" + target + "' names a cluster of Flink; leave it out, and give --coordinators");
    }
    job.check();
    String main = mainClass != null ? mainClass : ProgramJar.mainClass(jar);
    Map<String, String> settings = job.settings();
    settings.put("execution.attached", String.valueOf(!detached));
    try (FlinkJars jars = job.flink().jars()) {
      jars.addProgram(jar);
      ClusterBridge bridge = new ClusterBridge(job, spec, jars);
      Thread cancel = new Thread(bridge::cancelAll, "cancel-on-exit");
      if (cancelOnExit && !detached) {
        Runtime.getRuntime().addShutdownHook(cancel);
      }
      try {
        bridge.whileChecking(() -> FlinkCode.call(jars, settings, "run", bridge, main, arguments));
      } finally {
        Runtime.getRuntime().removeShutdownHook(cancel);
      }
    }
    return ExitCode.OK;
  }
}

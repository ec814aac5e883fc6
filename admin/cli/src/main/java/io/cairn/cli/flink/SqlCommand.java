package io.cairn.cli.flink;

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

/** Implements {@code cairn flink sql}, which takes the place of {@code sql-client.sh -f}. */
@Command(
    name = "sql",
    description = {
      "Run a file of Flink SQL, as 'sql-client.sh -f' does.",
      "",
      "The file may hold SET, RESET, DDL, queries, INSERT statements and statement sets. Each"
          + " INSERT and each statement set is a job, which starts without state unless -s or"
          + " --continue is given. The command goes on once a job runs. With the setting"
          + " table.dml-sync=true, it waits until the job has ended.",
      "",
      "A SELECT prints its rows until its input ends. Ctrl-C cancels its job."
    },
    footer = {
      "",
      "Example:",
      "  cairn flink sql orders.sql -p 4 --library flink-sql-connector-kafka.jar"
    },
    mixinStandardHelpOptions = true)
final class SqlCommand implements Callable<Integer> {
  @Mixin private JobOptions job = new JobOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "The file with the statements.")
  private Path file = Path.of("");

  @Option(
      names = {"-i", "--init"},
      paramLabel = "FILE",
      description = "A file that runs first, such as one that creates tables. May be repeated.")
  private List<Path> before = new ArrayList<>();

  @Option(
      names = "--encoding",
      paramLabel = "CHARSET",
      description = "The encoding of files without a byte order mark (default: UTF-8).")
  private @Nullable String encoding;

  @Override
  public Integer call() throws IOException, InterruptedException {
    job.check();
    List<Map.Entry<String, String>> scripts = new ArrayList<>();
    for (Path first : before) {
      scripts.add(Map.entry(first.toString(), ScriptFile.read(first, encoding)));
    }
    scripts.add(Map.entry(file.toString(), ScriptFile.read(file, encoding)));
    try (FlinkJars jars = job.flink().jars()) {
      jars.requirePlanner();
      ClusterBridge bridge = new ClusterBridge(job, spec, jars);
      bridge.whileChecking(() -> FlinkCode.call(jars, job.settings(), "sql", bridge, scripts));
    }
    return ExitCode.OK;
  }
}

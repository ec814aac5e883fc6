package io.cairn.cli;

import io.cairn.cli.classes.BackgroundArchive;
import io.cairn.coordinator.app.CoordinatorMain;
import io.cairn.process.ParentWatch;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code cairn coordinator}, which runs a coordinator in this process until the process
 * is stopped.
 */
@Command(
    name = "coordinator",
    description = "Run a coordinator until it is stopped (SIGTERM).",
    footer = {"", "Example:  cairn coordinator --config coordinator.yaml"},
    mixinStandardHelpOptions = true)
final class CoordinatorCommand implements Callable<Integer> {
  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description = "The configuration file, in YAML.")
  private Path config = Path.of("");

  @Override
  public Integer call() throws Exception {
    ParentWatch.startIfEnabled();
    BackgroundArchive.begin();
    return CoordinatorMain.run(config);
  }
}

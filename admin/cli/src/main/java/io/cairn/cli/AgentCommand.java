package io.cairn.cli;

import io.cairn.agent.app.AgentMain;
import io.cairn.cli.agents.AgentDrainCommand;
import io.cairn.cli.agents.AgentListCommand;
import io.cairn.cli.agents.AgentVerbs;
import io.cairn.cli.classes.BackgroundArchive;
import io.cairn.process.ParentWatch;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn agent}, which runs an agent in this process until the process is stopped.
 * Its subcommands list, drain and remove the agents of a cluster.
 */
@Command(
    name = "agent",
    description = "Run an agent until it is stopped (SIGTERM), or manage a cluster's agents.",
    footer = {"", "Example:  cairn agent --config agent.yaml"},
    subcommands = {
      AgentListCommand.class,
      AgentDrainCommand.class,
      AgentVerbs.Undrain.class,
      AgentVerbs.Readmit.class,
      AgentVerbs.Remove.class
    },
    mixinStandardHelpOptions = true)
final class AgentCommand implements Callable<Integer> {
  @Option(names = "--config", paramLabel = "FILE", description = "The configuration file, in YAML.")
  private @Nullable Path config;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws Exception {
    Path file = config;
    if (file == null) {
      throw new ParameterException(spec.commandLine(), "Missing required option: '--config=FILE'");
    }
    ParentWatch.startIfEnabled();
    BackgroundArchive.begin();
    return AgentMain.run(file);
  }
}

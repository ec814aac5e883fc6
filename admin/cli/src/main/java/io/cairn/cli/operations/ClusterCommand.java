package io.cairn.cli.operations;

import io.cairn.admin.answer.ClusterInfo;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Implements {@code cairn cluster}, which groups its subcommands. */
@Command(
    name = "cluster",
    description = "Generate the files of a new cluster, restart a cluster, or back it up.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      NewCommand.class,
      RestartCommand.class,
      CanRestartCommand.class,
      ThreadsCommand.class,
      BackupCommand.class,
      ContinueCommand.class,
      PathsCommand.class
    })
public final class ClusterCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  /** Ends the command unless a coordinator or an agent has this id. */
  static void requireKnown(ClusterInfo cluster, String id) {
    if (cluster.members().stream().noneMatch(member -> member.id().equals(id))
        && cluster.agents().stream().noneMatch(agent -> agent.id().equals(id))) {
      throw new CliException(
          ExitCode.USAGE, "no coordinator or agent has the id " + id + "; see 'cairn status'");
    }
  }
}

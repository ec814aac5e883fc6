package io.cairn.cli.operations;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Implements {@code cairn cluster}, which only groups its subcommands. */
@Command(
    name = "cluster",
    description = "Generate the files of a new cluster, restart a cluster, or back it up.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      NewCommand.class,
      RestartCommand.class,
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
}

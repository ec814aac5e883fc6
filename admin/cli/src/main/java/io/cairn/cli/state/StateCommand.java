package io.cairn.cli.state;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Implements {@code cairn state}, which only groups its subcommands. */
@Command(
    name = "state",
    description = "Look inside a checkpoint, export its state, or import state.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      GetCommand.class,
      FindCommand.class,
      TopCommand.class,
      DiffCommand.class,
      ExportCommand.class,
      ImportCommand.class
    })
public final class StateCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}

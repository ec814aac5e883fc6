package io.cairn.cli.state;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Gives the name {@code --key} to the key of a state. In all other commands, that name belongs to
 * the private key for TLS, which the state commands call {@code --tls-key}.
 */
public final class KeyOption {
  /** The name in the annotations, because picocli refuses two options of the same name. */
  static final String DECLARED = "--state-key";

  private KeyOption() {}

  /** Renames the options of the subcommands of {@code cairn state}. */
  public static void rename(CommandLine state) {
    for (CommandLine command : state.getSubcommands().values()) {
      rename(command.getCommandSpec(), "--key", "--tls-key");
      rename(command.getCommandSpec(), DECLARED, "--key");
    }
  }

  private static void rename(CommandSpec command, String from, String to) {
    OptionSpec option = command.findOption(from);
    if (option != null) {
      command.remove(option).addOption(option.toBuilder().names(to).build());
    }
  }
}

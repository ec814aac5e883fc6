package io.cairn.cli;

import io.cairn.cli.admin.GcCommand;
import io.cairn.cli.admin.HealthCommand;
import io.cairn.cli.admin.JobCommand;
import io.cairn.cli.admin.LeaderCommand;
import io.cairn.cli.admin.MemberCommand;
import io.cairn.cli.admin.SavepointCommand;
import io.cairn.cli.checkpoint.CheckpointCommand;
import io.cairn.cli.classes.PrepareCommand;
import io.cairn.cli.completion.CompletionCommand;
import io.cairn.cli.file.FileCommand;
import io.cairn.cli.operations.ClusterCommand;
import io.cairn.cli.status.StatusCommand;
import io.cairn.cli.tls.TlsCommand;
import io.cairn.cli.token.TokenCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * What can follow {@code cairn}. Picocli reads every annotation of a command that it knows, which
 * is a third of an agent's whole start; so a process is told only of the one that was typed.
 */
final class Subcommands {
  /** Needs to know all others. */
  private static final String COMPLETION = "completion";

  private static final List<String> VERSION = List.of("--version", "-V");

  /** In the order of the help. */
  private static final List<String> NAMES =
      List.of(
          "demo",
          "dev",
          "chaos",
          "status",
          "health",
          "member",
          "leader",
          "job",
          "checkpoint",
          "savepoint",
          "gc",
          "cluster",
          "file",
          "tls",
          "token",
          "coordinator",
          "agent",
          "prepare",
          COMPLETION);

  private static final Map<String, String> OF_DEV_CLUSTER =
      Map.of(
          "demo",
          "io.cairn.cli.demo.DemoCommand",
          "dev",
          "io.cairn.cli.dev.DevCommand",
          "chaos",
          "io.cairn.cli.chaos.ChaosCommand");

  private Subcommands() {}

  /** Adds all. */
  static void addAll(CommandLine line) {
    NAMES.forEach(name -> of(name).ifPresent(type -> line.addSubcommand(name, type)));
  }

  /**
   * Scripts say "do not ask" to every command that asks a cluster for something. The help shows it
   * only where there is a question.
   */
  private static void acceptYes(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.findOption("--coordinators") != null && spec.findOption("--yes") == null) {
      spec.addOption(
          OptionSpec.builder("-y", "--yes").type(boolean.class).arity("0").hidden(true).build());
    }
    command.getSubcommands().values().forEach(Subcommands::acceptYes);
  }

  /** Adds what the first word needs: that command, or all when it is none. */
  static void addFor(String typed, CommandLine line) {
    if (NAMES.contains(typed) && !typed.equals(COMPLETION)) {
      of(typed).ifPresentOrElse(type -> line.addSubcommand(typed, type), () -> addAll(line));
    } else if (!VERSION.contains(typed)) {
      addAll(line);
    }
    acceptYes(line);
  }

  /** Empty for a command of the module dev-cluster, where its jar is not installed. */
  private static Optional<Class<?>> of(String name) {
    String other = OF_DEV_CLUSTER.get(name);
    try {
      return Optional.of(other == null ? own(name) : Class.forName(other));
    } catch (ClassNotFoundException notInstalled) {
      return Optional.empty();
    }
  }

  /** A class is not loaded before its line is reached. */
  private static Class<?> own(String name) {
    return switch (name) {
      case "status" -> StatusCommand.class;
      case "health" -> HealthCommand.class;
      case "member" -> MemberCommand.class;
      case "leader" -> LeaderCommand.class;
      case "job" -> JobCommand.class;
      case "checkpoint" -> CheckpointCommand.class;
      case "savepoint" -> SavepointCommand.class;
      case "gc" -> GcCommand.class;
      case "cluster" -> ClusterCommand.class;
      case "file" -> FileCommand.class;
      case "tls" -> TlsCommand.class;
      case "token" -> TokenCommand.class;
      case "coordinator" -> CoordinatorCommand.class;
      case "agent" -> AgentCommand.class;
      case "prepare" -> PrepareCommand.class;
      case COMPLETION -> CompletionCommand.class;
      default -> throw new IllegalArgumentException(name);
    };
  }
}

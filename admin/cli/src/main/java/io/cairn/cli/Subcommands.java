package io.cairn.cli;

import io.cairn.cli.checkpoint.CheckpointCommand;
import io.cairn.cli.classes.PrepareCommand;
import io.cairn.cli.cluster.EventsCommand;
import io.cairn.cli.cluster.GcCommand;
import io.cairn.cli.cluster.HealthCommand;
import io.cairn.cli.cluster.LeaderCommand;
import io.cairn.cli.cluster.MemberCommand;
import io.cairn.cli.completion.CompletionCommand;
import io.cairn.cli.file.FileCommand;
import io.cairn.cli.flink.FlinkCommand;
import io.cairn.cli.jobs.JobCommand;
import io.cairn.cli.jobs.OperationCommand;
import io.cairn.cli.jobs.SavepointCommand;
import io.cairn.cli.operations.ClusterCommand;
import io.cairn.cli.operations.PoolCommand;
import io.cairn.cli.report.BugReportCommand;
import io.cairn.cli.state.KeyOption;
import io.cairn.cli.state.StateCommand;
import io.cairn.cli.status.StatusCommand;
import io.cairn.cli.tls.TlsCommand;
import io.cairn.cli.token.TokenCommand;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Registers the subcommands of {@code cairn} with picocli.
 *
 * <p>Picocli reads all annotations of every registered command. If all commands were registered,
 * that would take a third of an agent's start-up time. So only the command that the user typed is
 * registered.
 */
final class Subcommands {
  /** The {@code completion} command needs all other commands to be registered. */
  private static final String COMPLETION = "completion";

  private static final List<String> VERSION = List.of("--version", "-V");

  /** The names of all subcommands, in the order in which the help lists them. */
  private static final List<String> NAMES =
      List.of(
          "demo",
          "dev",
          "chaos",
          "status",
          "health",
          "events",
          "operation",
          "member",
          "leader",
          "job",
          "flink",
          "checkpoint",
          "savepoint",
          "state",
          "gc",
          "cluster",
          "pool",
          "file",
          "tls",
          "token",
          "coordinator",
          "agent",
          "prepare",
          "bug-report",
          "version",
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

  /** Registers all subcommands. */
  static void addAll(CommandLine line) {
    NAMES.forEach(name -> of(name).ifPresent(type -> add(line, name, "", type)));
  }

  private static void add(CommandLine line, String name, String second, Class<?> type) {
    line.addSubcommand(name, type);
    if (name.equals("state")) {
      KeyOption.rename(Objects.requireNonNull(line.getSubcommands().get(name)));
    } else if (name.equals("job")) {
      JobCommand.addSubcommands(Objects.requireNonNull(line.getSubcommands().get(name)), second);
    }
  }

  /**
   * Lets every command that contacts a cluster accept {@code --yes}, so that scripts can always
   * pass it. The help shows the option only for commands that ask for confirmation.
   */
  private static void acceptYes(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.findOption("--coordinators") != null && spec.findOption("--yes") == null) {
      spec.addOption(
          OptionSpec.builder("-y", "--yes").type(boolean.class).arity("0").hidden(true).build());
    }
    command.getSubcommands().values().forEach(Subcommands::acceptYes);
  }

  /**
   * Registers the subcommand that the user typed as the first argument. If that argument is not the
   * name of a subcommand, registers all subcommands.
   */
  static void addFor(List<String> words, CommandLine line) {
    String typed = words.isEmpty() ? "" : words.get(0);
    String second = words.size() < 2 ? "" : words.get(1);
    if (NAMES.contains(typed) && !typed.equals(COMPLETION)) {
      of(typed).ifPresentOrElse(type -> add(line, typed, second, type), () -> addAll(line));
    } else if (!VERSION.contains(typed)) {
      addAll(line);
    }
    acceptYes(line);
  }

  /**
   * Returns the class of a subcommand. The result is empty if the subcommand belongs to the module
   * dev-cluster and that module's jar is not installed.
   */
  private static Optional<Class<?>> of(String name) {
    String other = OF_DEV_CLUSTER.get(name);
    try {
      return Optional.of(other == null ? own(name) : Class.forName(other));
    } catch (ClassNotFoundException notInstalled) {
      return Optional.empty();
    }
  }

  /**
   * Returns the class of a subcommand that is implemented in this module. Unlike a map of classes,
   * a switch loads only the class that is asked for.
   */
  private static Class<?> own(String name) {
    return switch (name) {
      case "status" -> StatusCommand.class;
      case "health" -> HealthCommand.class;
      case "member" -> MemberCommand.class;
      case "events" -> EventsCommand.class;
      case "operation" -> OperationCommand.class;
      case "leader" -> LeaderCommand.class;
      case "job" -> JobCommand.class;
      case "flink" -> FlinkCommand.class;
      case "checkpoint" -> CheckpointCommand.class;
      case "savepoint" -> SavepointCommand.class;
      case "state" -> StateCommand.class;
      case "gc" -> GcCommand.class;
      case "cluster" -> ClusterCommand.class;
      case "pool" -> PoolCommand.class;
      case "file" -> FileCommand.class;
      case "tls" -> TlsCommand.class;
      case "token" -> TokenCommand.class;
      case "coordinator" -> CoordinatorCommand.class;
      case "agent" -> AgentCommand.class;
      case "prepare" -> PrepareCommand.class;
      case "bug-report" -> BugReportCommand.class;
      case "version" -> VersionCommand.class;
      case COMPLETION -> CompletionCommand.class;
      default -> throw new IllegalArgumentException(name);
    };
  }
}

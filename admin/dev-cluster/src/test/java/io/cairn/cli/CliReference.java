package io.cairn.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * What the commands say of themselves, as Markdown. Their {@code --help} says everything each time;
 * here what many commands take is told once, at the head, and each command tells the rest.
 */
final class CliReference {
  /** An argument that so many commands describe in the same words is told at the head. */
  private static final int MANY = 5;

  /** An example of plain words and options says no more than the usage does. */
  private static final Pattern PLAIN_EXAMPLE = Pattern.compile("[a-zA-Z0-9 -]*");

  private final List<CommandSpec> commands;

  /** How many commands say it of an argument, in the order of the commands. */
  private final Map<String, Integer> uses = new LinkedHashMap<>();

  /** The same for those that ask a cluster. */
  private final Map<String, Integer> usesWithCluster = new LinkedHashMap<>();

  CliReference(CommandLine main) {
    commands = doers(main).map(CommandLine::getCommandSpec).toList();
    for (CommandSpec command : commands) {
      for (ArgSpec argument : shown(command)) {
        uses.merge(line(argument), 1, Integer::sum);
        if (asksCluster(command)) {
          usesWithCluster.merge(line(argument), 1, Integer::sum);
        }
      }
    }
  }

  /** Those that do something; the others only hold them. */
  private static Stream<CommandLine> doers(CommandLine line) {
    boolean does = line.getSubcommands().isEmpty() || line.getCommand() instanceof Callable;
    return Stream.concat(
        does ? Stream.of(line) : Stream.empty(),
        line.getSubcommands().values().stream().flatMap(CliReference::doers));
  }

  private static List<ArgSpec> shown(CommandSpec command) {
    return command.args().stream().filter(argument -> !argument.hidden()).toList();
  }

  private static boolean asksCluster(CommandSpec command) {
    return command.findOption("--coordinators") != null;
  }

  private boolean isOfAll(String line) {
    return uses.getOrDefault(line, 0) == commands.size();
  }

  private boolean isOfClusters(String line) {
    return !isOfAll(line)
        && usesWithCluster.getOrDefault(line, 0)
            == commands.stream().filter(CliReference::asksCluster).count();
  }

  private boolean isOfMany(String line) {
    return !isOfAll(line) && !isOfClusters(line) && uses.getOrDefault(line, 0) >= MANY;
  }

  String text() {
    StringBuilder text = new StringBuilder("\nEvery command takes:\n\n");
    head(text, this::isOfAll);
    text.append("\nCommands that ask a cluster also take:\n\n");
    head(text, this::isOfClusters);
    text.append("\nThese ask none: ")
        .append(
            commands.stream()
                .filter(command -> !asksCluster(command))
                .map(command -> "`" + command.qualifiedName().replaceFirst("cairn ", "") + "`")
                .collect(Collectors.joining(", ")))
        .append(".\n\nIn the usage lines below:\n\n");
    head(text, this::isOfMany);
    commands.forEach(command -> section(text, command));
    return text.toString();
  }

  private void head(StringBuilder text, Predicate<String> which) {
    uses.keySet().stream().filter(which).forEach(line -> text.append(line).append('\n'));
  }

  private void section(StringBuilder text, CommandSpec command) {
    CommandSpec own = CommandSpec.create().name(command.qualifiedName());
    StringBuilder arguments = new StringBuilder();
    for (ArgSpec argument : shown(command)) {
      String line = line(argument);
      if (isOfAll(line) || (asksCluster(command) && isOfClusters(line))) {
        continue;
      }
      own.add(copy(argument));
      if (!isOfMany(line)) {
        arguments.append(line).append('\n');
      }
    }
    String name = command.qualifiedName();
    String usage = new CommandLine(own).setUsageHelpWidth(1_000).getHelp().synopsis(0).strip();
    text.append("\n### ").append(name).append("\n\n");
    if (!usage.equals(name)) {
      text.append("`").append(usage).append("`\n\n");
    }
    text.append(paragraphs(command)).append('\n');
    if (!arguments.isEmpty()) {
      text.append('\n').append(arguments);
    }
    String examples = examples(command);
    if (!examples.isEmpty()) {
      text.append("\n```sh\n").append(examples).append("```\n");
    }
  }

  private static ArgSpec copy(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? OptionSpec.builder(option).build()
        : PositionalParamSpec.builder((PositionalParamSpec) argument).build();
  }

  private static String line(ArgSpec argument) {
    String name = argument.paramLabel();
    if (argument instanceof OptionSpec option) {
      Help.IParamLabelRenderer labels = new Help(CommandSpec.create()).parameterLabelRenderer();
      name =
          String.join(", ", option.names())
              + labels.renderParameterLabel(option, Help.Ansi.OFF, List.of());
    }
    return "- `" + name + "`: " + String.join(" ", argument.description()).strip();
  }

  private static String paragraphs(CommandSpec command) {
    return Stream.of(String.join("\n", command.usageMessage().description()).strip().split("\n\n"))
        .map(paragraph -> paragraph.replace('\n', ' '))
        .collect(Collectors.joining("\n\n"));
  }

  private static String examples(CommandSpec command) {
    String footer = String.join("\n", command.usageMessage().footer());
    String examples = footer.replaceFirst("\\s*Examples?:\\s*", "").replaceAll("\n +", "\n");
    // What begins with an option goes on with the line before.
    return Stream.of(examples.replaceAll("( \\\\)?\n--", " \\\\\n  --").split("\n(?! )"))
        .filter(example -> !PLAIN_EXAMPLE.matcher(example).matches())
        .map(example -> example + "\n")
        .collect(Collectors.joining());
  }
}

package io.cairn.cli;

import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Screen;
import io.cairn.cli.terminal.Table;
import io.cairn.process.ExitCode;
import io.cairn.process.LastLine;
import io.cairn.process.config.ConfigException;
import io.cairn.process.text.VisibleText;
import io.cairn.process.threads.CommonPool;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * The main class that {@code bin/cairn} starts. It runs one command, and turns a failure into a
 * message and an exit code.
 */
@Command(
    name = "cairn",
    description = {"A stream processor whose jobs keep running when a coordinator dies.", ""},
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Begin with 'cairn demo'. Each command explains itself with --help."})
public final class CairnMain implements Runnable {
  /**
   * The exit code of {@code status --check} after a usage error. Other commands exit with 2 in that
   * case, but to Nagios and similar monitors 2 would mean "critical".
   */
  private static final int CHECK_UNKNOWN = 3;

  /** The minimum width of the help text. Picocli cannot lay out the help in fewer columns. */
  private static final int NARROWEST_HELP = 55;

  @Option(
      names = "--stacktrace",
      scope = CommandLine.ScopeType.INHERIT,
      description = "Print the stack trace of an error.")
  private boolean stacktrace;

  @Spec private CommandSpec spec;

  private CairnMain() {
    this.spec = CommandSpec.create(); // Picocli replaces this value.
  }

  /** Runs one command, and exits with one of the codes of {@link ExitCode}. */
  public static void main(String[] args) {
    CommonPool.prepare();
    // The search for Groovy would open every jar of the class path.
    System.setProperty("picocli.disable.closures", "true");
    CompletableFuture<Void> preloaded = ClientPreloading.begin(List.of(args));
    CommandLine line = line(List.of(args));
    preloaded.join();
    int code = line.execute(args);
    System.out.flush();
    endHttpClients();
    System.exit(code);
  }

  /**
   * An exiting JVM waits 300 ms for threads that are in native code, as the selector of an HTTP
   * client always is. Before Java 21, only an interrupt closes such a client.
   */
  private static void endHttpClients() {
    Thread[] threads = new Thread[Thread.activeCount()];
    Arrays.stream(threads, 0, Thread.enumerate(threads))
        .filter(thread -> thread.getName().endsWith("-SelectorManager"))
        .forEach(Thread::interrupt);
  }

  /** Returns picocli's command-line parser with all subcommands registered, for tests. */
  public static CommandLine commandLine() {
    return line(List.of());
  }

  private static CommandLine line(List<String> words) {
    nameExamples(System.getProperty("cairn.home", ""));
    CairnMain main = new CairnMain();
    CommandLine line = new CommandLine(main);
    Subcommands.addFor(words, line);
    int columns = Look.ofThisProcess(false).columns();
    line.setUsageHelpWidth(Math.max(NARROWEST_HELP, Math.min(Table.WIDTH, columns)));
    line.setColorScheme(CommandLine.Help.defaultColorScheme(Colours.helpAnsi()));
    Map<String, IHelpSectionRenderer> help = new HashMap<>(line.getHelpSectionMap());
    help.replaceAll((key, section) -> shown -> Colours.ofHelp(section.render(shown)));
    line.setHelpSectionMap(help);
    line.setOut(new Screen(line.getOut(), Colours.terminal(), columns));
    line.setExecutionStrategy(
        parsed -> {
          if (printsRecords(parsed) && line.getOut() instanceof Screen out) {
            out.showRecords();
          }
          return new CommandLine.RunLast().execute(parsed);
        });
    line.setErr(new Screen(line.getErr(), Colours.errorsGoToTerminal(), columns));
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setExecutionExceptionHandler(main::explain);
    line.setParameterExceptionHandler(CairnMain::explainUsage);
    return line;
  }

  private static boolean printsRecords(ParseResult parsed) {
    List<String> words =
        parsed.asCommandLineList().stream().map(CommandLine::getCommandName).toList();
    return words.contains("state") || words.contains("tap");
  }

  /**
   * Determines which path the help texts show for the jar with the example jobs. In an installation
   * that jar is in {@code lib}, and in a checkout it is in {@code examples/target}.
   */
  private static void nameExamples(String home) {
    if (!home.isEmpty() && Files.isDirectory(Path.of(home, "lib"))) {
      System.setProperty("cairn.examples", "lib/cairn-examples-*.jar");
    }
  }

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  private int explain(Exception e, CommandLine command, ParseResult parsed) {
    PrintWriter err = command.getErr();
    int code = ExitCode.FAILED;
    String line;
    if (e instanceof CliException known) {
      code = known.exitCode();
      line = known.text();
    } else if (e instanceof ConfigException known) {
      code = ExitCode.USAGE;
      line = VisibleText.of(String.valueOf(known.getMessage()));
    } else if (e instanceof InterruptedException) {
      line = "interrupted";
    } else {
      line = VisibleText.of(e.toString()) + "; run again with --stacktrace to see where";
    }
    // If this process is a coordinator or an agent that logs in JSON, report the failure in JSON
    // too.
    if (LastLine.isJson()) {
      err.print(LastLine.text(line, e));
      err.flush();
      return code;
    }
    Screen.printWrapped(err, "cairn: " + line + "\n");
    if (stacktrace) {
      err.print(VisibleText.trace(e));
    }
    err.flush();
    return code;
  }

  private static int explainUsage(CommandLine.ParameterException e, String[] args) {
    CommandLine command = e.getCommandLine();
    PrintWriter err = command.getErr();
    err.println("cairn: " + UsageErrors.line(e));
    err.flush();
    return command.getCommandName().equals("status") && List.of(args).contains("--check")
        ? CHECK_UNKNOWN
        : ExitCode.USAGE;
  }
}

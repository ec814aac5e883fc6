package io.cairn.cli.jobs;

import io.cairn.admin.answer.OperationInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn operation}, which shows the outcomes of commands that take time. */
@Command(
    name = "operation",
    description = "Show the outcomes of commands that take time.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class OperationCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "list",
      description = "List the recent savepoints, stops, restarts, changes and drains.",
      footer = {"", "Example:  cairn operation list"},
      mixinStandardHelpOptions = true)
  int list(
      @Mixin AdminOptions admin,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "20",
              description = "The maximum number of rows (default ${DEFAULT-VALUE}).")
          int limit)
      throws InterruptedException {
    admin.show(
        spec, admin.ask(client -> client.operations().newest(limit)), OperationCommand::table);
    return ExitCode.OK;
  }

  @Command(
      name = "show",
      description = "Show whether an operation has succeeded, and why not.",
      footer = {"", "Example:  cairn operation show 17 --wait"},
      mixinStandardHelpOptions = true)
  int show(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "ID", description = "The id, as 'operation list' shows it.") long id,
      @Mixin OutcomeOption outcome)
      throws InterruptedException {
    return outcome.show(admin, spec, id);
  }

  static String line(OperationInfo one) {
    String status = one.pending() ? "is pending" : one.succeeded() ? "has succeeded" : "has failed";
    String detail = detail(one);
    return "operation %d, the %s of %s, %s%s"
        .formatted(
            one.id(),
            one.kind().toLowerCase(Locale.ROOT),
            subject(one),
            status,
            detail.isEmpty() ? "" : ": " + detail);
  }

  private static String subject(OperationInfo one) {
    return one.jobId() == 0
        ? "agent " + one.agent()
        : ("job-" + one.jobId() + " " + one.job()).strip();
  }

  private static String detail(OperationInfo one) {
    if (!one.succeeded() || one.checkpointId() == 0) {
      return VisibleText.of(one.reason());
    }
    return one.savepoint().isEmpty()
        ? "checkpoint " + one.checkpointId()
        : "savepoint " + one.savepoint();
  }

  private static List<String> table(List<OperationInfo> all, Look look) {
    if (all.isEmpty()) {
      return List.of("no operations");
    }
    Table table = new Table("ID", "BEGUN", "KIND", "OF", "STATUS", "+BY", "RESULT");
    for (OperationInfo one : all) {
      table.row(
          one.id(),
          look.ago(one.begunAt()),
          one.kind(),
          subject(one),
          one.status(),
          one.who(),
          detail(one));
    }
    return table.lines(look);
  }
}

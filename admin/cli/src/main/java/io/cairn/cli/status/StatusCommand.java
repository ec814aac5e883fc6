package io.cairn.cli.status;

import io.cairn.admin.AdminException;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn status}, which shows alarms, coordinators, agents and jobs on one screen.
 */
@Command(
    name = "status",
    description = {
      "Show the cluster on one screen, with the alarms first.",
      "",
      "'!!' marks a critical alarm: users are affected now. '!' marks a warning, for"
          + " example that one more failure would affect users. Without a majority, the command"
          + " shows what one coordinator knows, says so, and exits with 1."
    },
    footer = {
      "",
      "Examples:",
      "  cairn status",
      "  cairn status -o wide",
      "  cairn status --check",
      "  cairn status -o json | jq '.alarms[].what'"
    },
    mixinStandardHelpOptions = true)
public final class StatusCommand implements Callable<Integer> {
  @Option(
      names = "--check",
      description =
          "Print one line for Nagios or a similar monitor. The exit code is 0 for healthy,"
              + " 1 for a warning, 2 for critical and 3 for unknown.")
  private boolean check;

  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    if (check) {
      return check();
    }
    ClusterStatus status;
    try {
      status = read();
    } catch (AdminException e) {
      throw AdminOptions.failed(e);
    }
    admin.show(spec, status.json(admin::json), (answer, look) -> StatusLines.of(status, look));
    if (!status.isComplete()) {
      throw new CliException(ExitCode.FAILED, "the status is incomplete or may be out of date");
    }
    return ExitCode.OK;
  }

  private ClusterStatus read() throws InterruptedException {
    try (StatusReader reader = new StatusReader(admin.client())) {
      return reader.read();
    }
  }

  private int check() throws InterruptedException {
    try {
      List<ReportedAlarm> alarms = read().alarms();
      String more = alarms.size() > 1 ? " (and " + (alarms.size() - 1) + " more)" : "";
      return say(
          StatusVerdict.of(alarms),
          alarms.isEmpty()
              ? "nothing needs attention"
              : alarms.get(0).subject() + ": " + alarms.get(0).what() + more);
    } catch (AdminException e) {
      // If the cluster refuses the request, it may still be healthy, so the verdict is UNKNOWN. If
      // no coordinator responds, the cluster cannot complete checkpoints, so the verdict is
      // CRITICAL.
      return say(
          e.isRefusal() ? StatusVerdict.UNKNOWN : StatusVerdict.CRITICAL,
          String.valueOf(e.getMessage()));
    } catch (CliException e) {
      return say(StatusVerdict.UNKNOWN, String.valueOf(e.getMessage()));
    }
  }

  private int say(StatusVerdict verdict, String what) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(verdict.name() + ": " + what.lines().findFirst().orElse(""));
    out.flush();
    return verdict.exitCode();
  }
}

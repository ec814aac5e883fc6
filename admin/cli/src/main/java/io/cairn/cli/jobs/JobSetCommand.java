package io.cairn.cli.jobs;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.SettingsInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn job set}, which shows or changes the checkpoint settings of a running
 * job.
 */
@Command(
    name = "set",
    description = {
      "Show or change the checkpoint settings of a running job.",
      "",
      "Without KEY=VALUE, the command shows the settings and the history of their changes."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job set word-count",
      "  cairn job set word-count intervalMillis=5000 retained=5",
      "  cairn job set word-count standbyCopies=1"
    },
    mixinStandardHelpOptions = true)
final class JobSetCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "KEY=VALUE",
      description = "Settings with integer values. Either all of them are changed, or none.")
  private Map<String, Long> settings = new TreeMap<>();

  @Override
  public Integer call() throws InterruptedException {
    if (settings.isEmpty()) {

      admin.show(spec, admin.askJob(job, JobClient::settings), JobSetCommand::lines);
      return ExitCode.OK;
    }

    admin.show(
        spec,
        admin.askJob(job, client -> client.changeSettings(settings)),
        answer -> List.of("settings of " + job + " changed"));
    return ExitCode.OK;
  }

  private static List<String> lines(SettingsInfo answer, Look look) {
    Table inForce = new Table("SETTING", "VALUE", "SUBMITTED WITH");
    answer
        .settings()
        .forEach(
            (name, value) ->
                inForce.row(
                    name, value.toString(), answer.submitted().getOrDefault(name, "").toString()));
    List<String> lines = new ArrayList<>(inForce.lines(look));
    if (answer.history().isEmpty()) {
      return lines;
    }
    lines.add("");
    Table changes = new Table("CHANGED", "BY", "SETTING", "FROM", "TO");
    for (SettingsInfo.Change change : answer.history()) {
      for (SettingsInfo.Difference difference : change.differences()) {
        changes.row(
            look.ago(change.at()),
            change.who(),
            difference.setting(),
            difference.from().toString(),
            difference.to().toString());
      }
    }
    lines.addAll(changes.lines(look));
    return lines;
  }
}

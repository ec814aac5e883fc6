package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
      String path = AdminOptions.ofJob(job, "/settings");
      admin.show(spec, admin.ask(client -> client.get(path)), JobSetCommand::lines);
      return ExitCode.OK;
    }
    ObjectNode body = RequestBodies.byPerson();
    settings.forEach(body.putObject("settings")::put);
    String path = AdminOptions.job(job) + "/settings";
    admin.show(
        spec,
        admin.ask(client -> client.post(path, body)),
        answer -> List.of("settings of " + job + " changed"));
    return ExitCode.OK;
  }

  private static List<String> lines(JsonNode answer, Look look) {
    Table inForce = new Table("SETTING", "VALUE", "SUBMITTED WITH");
    for (Map.Entry<String, JsonNode> setting : answer.path("settings").properties()) {
      inForce.row(
          setting.getKey(),
          setting.getValue().asText(),
          answer.path("submitted").path(setting.getKey()).asText());
    }
    List<String> lines = new ArrayList<>(inForce.lines(look));
    if (answer.path("history").isEmpty()) {
      return lines;
    }
    lines.add("");
    Table changes = new Table("CHANGED", "BY", "SETTING", "FROM", "TO");
    for (JsonNode change : answer.path("history")) {
      for (JsonNode difference : change.path("differences")) {
        changes.row(
            look.ago(change.path("at").asLong()),
            change.path("who").asText(),
            difference.path("setting").asText(),
            difference.path("from").asText(),
            difference.path("to").asText());
      }
    }
    lines.addAll(changes.lines(look));
    return lines;
  }
}

package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Look;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn health}, which checks that the coordinators agree and that no alarm is
 * critical.
 */
@Command(
    name = "health",
    description = {
      "Run a round of consensus and compare the replicas' states.",
      "",
      "The exit code is 0 if the cluster is healthy. It is 1 if a coordinator does not"
          + " respond, lags or has a different state, if there is no majority, or if an alarm is"
          + " critical. 'cairn status' shows the alarms."
    },
    mixinStandardHelpOptions = true,
    footer = {"", "Example:  cairn health || page-someone"})
public final class HealthCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    JsonNode answer = admin.ask(client -> client.get("health"));
    admin.show(spec, answer, HealthCommand::lines);
    boolean well =
        answer.path("status").asText().equals("ok")
            && !answer.path("verdict").asText().equals("critical");
    return well ? ExitCode.OK : ExitCode.FAILED;
  }

  private static List<String> lines(JsonNode answer, Look look) {
    List<String> lines = new ArrayList<>();
    lines.add(
        answer.path("status").asText()
            + "  leader "
            + answer.path("leader").asText()
            + "  term "
            + answer.path("term").asLong()
            + "  index "
            + answer.path("index").asLong()
            + "  state "
            + answer.path("stateHash").asText());
    for (JsonNode alarm : answer.path("alarms")) {
      if (alarm.path("severity").asText().equals("critical")) {
        String why = alarm.path("why").asText();
        lines.add(
            "critical: "
                + alarm.path("subject").asText()
                + ": "
                + alarm.path("what").asText()
                + (why.isEmpty() ? "" : ": " + why));
      }
    }
    String churn = answer.path("churn").path("what").asText("");
    if (!churn.isEmpty()) {
      lines.add(churn);
    }
    lines.add("");
    lines.addAll(MemberCommand.lines(answer.path("members"), look));
    return lines;
  }
}

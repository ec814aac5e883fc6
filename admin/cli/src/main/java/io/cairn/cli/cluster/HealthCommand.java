package io.cairn.cli.cluster;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.AlarmInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.cli.client.AdminOptions;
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
    HealthInfo answer = admin.ask(AdminClient::health);
    admin.show(spec, answer, HealthCommand::lines);
    return answer.healthy() ? ExitCode.OK : ExitCode.FAILED;
  }

  private static List<String> lines(HealthInfo answer, Look look) {
    List<String> lines = new ArrayList<>();
    lines.add(
        answer.status()
            + "  leader "
            + answer.leader()
            + "  term "
            + answer.term()
            + "  index "
            + answer.index()
            + "  state "
            + answer.stateHash());
    for (AlarmInfo alarm : answer.alarms()) {
      if (alarm.critical()) {
        String why = alarm.why();
        lines.add(
            "critical: "
                + alarm.subject()
                + ": "
                + alarm.what()
                + (why.isEmpty() ? "" : ": " + why));
      }
    }
    if (answer.churn() != null) {
      lines.add(answer.churn().what());
    }
    lines.add("");
    lines.addAll(MemberCommand.lines(answer.members(), look));
    return lines;
  }
}

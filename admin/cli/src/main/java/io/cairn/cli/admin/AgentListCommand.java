package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.process.ExitCode;
import io.cairn.process.HostPort;
import java.util.Arrays;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Implements {@code cairn agent list}, which prints a table of the cluster's agents. */
@Command(
    name = "list",
    description = "List the agents with their state, slots and zone, and who drained them.",
    footer = {"", "Example:  cairn agent list -o json"},
    mixinStandardHelpOptions = true)
public final class AgentListCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();

  @Override
  public Integer call() throws InterruptedException {
    JsonNode answer = admin.ask(client -> client.get("agents"));
    admin.show(spec, answer, (found, look) -> lines(found.path("agents"), look));
    return ExitCode.OK;
  }

  /** Renders the table. It has a column for zones only if an agent names its zone. */
  private static Iterable<String> lines(JsonNode agents, Look look) {
    String[] heads = {"AGENT", "STATE", "SINCE", "RUN", "DATA", "SLOTS USED", "DRAINED BY", "ZONE"};
    int columns = agents.findValue("zone") == null ? heads.length - 1 : heads.length;
    return AdminOptions.table(
        new Table(Arrays.copyOf(heads, columns)),
        agents,
        (table, agent) -> table.row(Arrays.copyOf(row(agent, look), columns)),
        look);
  }

  private static Object[] row(JsonNode agent, Look look) {
    return new Object[] {
      agent.path("id").asText(),
      agent.path("state").asText(),
      look.ago(agent.path("since").asLong(0)),
      agent.path("incarnation").asLong(),
      HostPort.text(agent.path("host").asText(), agent.path("port").asInt()),
      agent.path("usedSlots").asInt() + "/" + agent.path("slots").asInt(),
      agent.path("drain").path("who").asText(""),
      agent.path("zone").asText("")
    };
  }
}

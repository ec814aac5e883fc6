package io.cairn.cli.agents;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.ExitCode;
import io.cairn.process.HostPort;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Implements {@code cairn agent list}, which prints a table of the cluster's agents. */
@Command(
    name = "list",
    description = "List the agents with their state, slots, zone and pool, and who drained them.",
    footer = {"", "Example:  cairn agent list -o json"},
    mixinStandardHelpOptions = true)
public final class AgentListCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();

  @Override
  public Integer call() throws InterruptedException {
    admin.show(spec, admin.ask(AdminClient::agents), AgentListCommand::lines);
    return ExitCode.OK;
  }

  /**
   * Renders the table. Unless it is wide, it has a column for zones only if an agent names its
   * zone.
   */
  private static Iterable<String> lines(List<AgentInfo> agents, Look look) {
    boolean zones = agents.stream().anyMatch(agent -> !agent.zone().isEmpty());
    Table table =
        new Table(
            "AGENT",
            "STATE",
            "SINCE",
            "INCARNATION",
            "DATA",
            "SLOTS USED",
            "DRAINED BY",
            zones ? "ZONE" : "+ZONE",
            "+RELEASE",
            agents.stream().allMatch(agent -> agent.pool().isEmpty()) ? "+POOL" : "POOL");
    agents.forEach(agent -> table.row(row(agent, look)));
    return table.lines(look);
  }

  private static Object[] row(AgentInfo agent, Look look) {
    return new Object[] {
      agent.id(),
      agent.shownState(),
      look.ago(agent.since()),
      agent.incarnation(),
      HostPort.text(agent.host(), agent.port()),
      agent.usedSlots() + "/" + agent.slots(),
      agent.drain() == null ? "" : agent.drain().who(),
      agent.zone(),
      agent.release(),
      Pools.checked(agent.pool())
    };
  }
}

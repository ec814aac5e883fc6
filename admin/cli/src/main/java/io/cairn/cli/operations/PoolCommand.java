package io.cairn.cli.operations;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.PoolInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.process.ExitCode;
import java.util.IntSummaryStatistics;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Implements {@code cairn pool}, and its subcommand {@code list}. */
@Command(
    name = "pool",
    description = "List the pools of agents, or even one out.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = RebalanceCommand.class)
public final class PoolCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "list",
      description = "List the pools with their agents, slots and jobs.",
      mixinStandardHelpOptions = true,
      footer = {"", "Example:  cairn pool list -o json"})
  int list(@Mixin AdminOptions admin) throws InterruptedException {
    admin.show(spec, admin.ask(AdminClient::pools), PoolCommand::table);
    return ExitCode.OK;
  }

  private static List<String> table(List<PoolInfo> pools, Look look) {
    Table table = new Table("POOL", "AGENTS", "SLOTS USED", "PER AGENT", "JOBS RUNNING");
    for (PoolInfo pool : pools) {
      IntSummaryStatistics used =
          pool.agents().stream().mapToInt(PoolInfo.Agent::usedSlots).summaryStatistics();
      table.row(
          pool.name(),
          used.getCount(),
          used.getSum() + "/" + pool.agents().stream().mapToInt(PoolInfo.Agent::slots).sum(),
          used.getCount() == 0 ? "" : used.getMin() + " to " + used.getMax(),
          pool.jobs().stream().filter(job -> job.state().equals("RUNNING")).count()
              + "/"
              + pool.jobs().size());
    }
    return table.lines(look);
  }
}

package io.cairn.cli.operations;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.PoolInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.PoolName;
import io.cairn.cli.wanted.Deployments;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn pool rebalance}, which evens out the used slots of a pool's agents. */
@Command(
    name = "rebalance",
    description = {
      "Even out the used slots of a pool's agents.",
      "",
      "One job at a time relocates as in a drain, and none more than once. Jobs that would"
          + " lose their state stay where they are, and so do jobs that fail or are being changed."
    },
    footer = {"", "Example:  cairn pool rebalance reports --dry-run"},
    mixinStandardHelpOptions = true)
final class RebalanceCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "POOL",
      arity = "0..1",
      converter = PoolName.class,
      description = "The pool (default: the default pool).")
  private String name = Pools.DEFAULT;

  @Option(names = "--dry-run", description = "Only print the moves.")
  private boolean dryRun;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "300",
      description = "How long a move may make no progress (default ${DEFAULT-VALUE}).")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    PoolInfo pool = pool();
    PoolPlan plan = new PoolPlan(pool, job -> 0);
    Map<String, Integer> before = plan.used();
    List<PoolPlan.Move> planned = plan.evenOut();
    List<PoolPlan.Move> moves =
        dryRun
            ? planned
            : admin.ask(
                client ->
                    new PoolMoves(client.retryingFor(Deployments.PATIENCE), seconds, this::note)
                        .run(planned));
    Map<String, Integer> after = (dryRun ? plan : new PoolPlan(pool(), job -> 0)).used();

    ObjectNode json = JsonNodeFactory.instance.objectNode().put("pool", name).put("dryRun", dryRun);
    List<String> lines = new ArrayList<>();
    ArrayNode listed = json.putArray("moves");
    for (PoolPlan.Move move : moves) {
      ObjectNode one = listed.addObject().put("job", move.job().name());
      move.job().slots().forEach(one.putObject("from")::put);
      move.slots().forEach(one.putObject("to")::put);
      if (dryRun) {
        lines.add("would move " + PoolMoves.line(move));
      }
    }
    ObjectNode leftOut = json.putObject("leftOut");
    for (PoolInfo.Job job : pool.jobs()) {
      if (!job.obstacle().isEmpty() && !job.slots().isEmpty()) {
        leftOut.put(job.name(), job.obstacle());
        lines.add(job.name() + " stays: " + job.obstacle());
      }
    }
    before.forEach(json.putObject("before")::put);
    after.forEach(json.putObject("after")::put);
    lines.addAll(
        planned.isEmpty()
            ? List.of("no move makes the pool more even: " + PoolMoves.shown(before))
            : List.of(
                "used slots before: " + PoolMoves.shown(before),
                "used slots after:  " + PoolMoves.shown(after)));
    admin.show(spec, json, shown -> lines);
    return moves.size() == planned.size() ? ExitCode.OK : ExitCode.FAILED;
  }

  private PoolInfo pool() throws InterruptedException {
    return admin.ask(AdminClient::pools).stream()
        .filter(pool -> pool.name().equals(name) && !pool.agents().isEmpty())
        .findFirst()
        .orElseThrow(
            () ->
                new CliException(
                    ExitCode.FAILED,
                    "no agent is in the pool " + name + "; see 'cairn pool list'"));
  }

  private void note(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }
}

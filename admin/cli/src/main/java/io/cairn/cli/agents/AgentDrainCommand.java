package io.cairn.cli.agents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.cli.changes.CopyWatch;
import io.cairn.cli.changes.StateLoss;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.client.WaitOption;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn agent drain}, which moves all tasks off an agent. */
@Command(
    name = "drain",
    description = {
      "Move all tasks off an agent, without losing or repeating a record.",
      "",
      "The agent gets no new tasks until it is undrained, even if it restarts. A job moves"
          + " once the other agents have enough free slots for it. Until then, it keeps running"
          + " where it is. A job with large state also keeps running until they have copied that"
          + " state.",
      "",
      "With --wait, the command shows the progress of the copying, and does not time out while"
          + " the copying advances."
    },
    footer = {"", "Example:  cairn agent drain a2 --wait", "          cairn agent drain a2 --undo"},
    mixinStandardHelpOptions = true)
public final class AgentDrainCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private WaitOption bound = new WaitOption();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Parameters(paramLabel = "ID", description = "The agent's id, as 'agent list' shows it.")
  private String id = "";

  @Option(names = "--undo", description = "Let the agent get tasks again.")
  private boolean undo;

  @Option(
      names = "--wait",
      description = "Wait until the agent has no tasks left, and all standbys are in step again.")
  private boolean wait;

  @Override
  public Integer call() throws InterruptedException {
    String agent = AdminOptions.segment("agent's id", id);
    if (!undo) {
      StateLoss.announce(
          spec, confirmation, "the drain", admin.ask(client -> StateLoss.on(client, agent)));
    }
    admin.ask(client -> undo ? client.undrainAgent(agent) : client.drainAgent(agent));
    Optional<AgentInfo> now =
        wait && !undo
            ? new DrainWait(admin.client(), agent, bound.seconds(), CopyWatch.standardError(spec))
                .await("the agent keeps draining")
            : admin.ask(client -> client.agent(agent));
    JsonNode json = now.map(admin::json).orElseGet(JsonNodeFactory.instance::objectNode);
    admin.show(spec, json, shown -> List.of(line(agent, now.map(AgentInfo::tasks).orElse(0))));
    return ExitCode.OK;
  }

  private String line(String agent, int tasks) {
    if (undo) {
      return "agent " + agent + " may get tasks again";
    }
    return tasks == 0
        ? "agent " + agent + " has no tasks, and gets no new ones"
        : "agent "
            + agent
            + " is draining, "
            + tasks
            + " tasks still have to move; see 'cairn agent list'";
  }
}

package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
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
          + " where it is."
    },
    footer = {"", "Example:  cairn agent drain a2 --wait", "          cairn agent drain a2 --undo"},
    mixinStandardHelpOptions = true)
public final class AgentDrainCommand implements Callable<Integer> {
  private static final long POLL_MILLIS = 200;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private WaitOption bound = new WaitOption();

  @Parameters(paramLabel = "ID", description = "The agent's id, as 'agent list' shows it.")
  private String id = "";

  @Option(names = "--undo", description = "Let the agent get tasks again.")
  private boolean undo;

  @Option(names = "--wait", description = "Wait until the agent has no tasks left.")
  private boolean wait;

  @Override
  public Integer call() throws InterruptedException {
    String agent = AdminOptions.segment("agent's id", id);
    String path = "agents/" + agent + (undo ? "/undrain" : "/drain");
    admin.ask(client -> client.post(path, RequestBodies.byPerson()));
    JsonNode now = wait && !undo ? awaitEmpty(agent) : find(agent);
    admin.show(spec, now, found -> List.of(line(agent, found)));
    return ExitCode.OK;
  }

  private String line(String agent, JsonNode found) {
    int tasks = tasks(found);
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

  private JsonNode awaitEmpty(String agent) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(bound.seconds());
    JsonNode found = find(agent);
    while (found.path("usedSlots").asInt() > 0) {
      if (System.nanoTime() - deadline > 0) {
        throw new CliException(
            ExitCode.FAILED,
            "agent "
                + agent
                + " still has "
                + tasks(found)
                + " tasks after "
                + bound.seconds()
                + " s, and keeps draining; do the other agents have enough free slots?");
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      found = find(agent);
    }
    return found;
  }

  /**
   * Returns an agent's number of tasks. Coordinators of older versions report only the number of
   * used slots. In those versions, each task uses one slot.
   */
  private static int tasks(JsonNode agent) {
    return agent.path("tasks").asInt(agent.path("usedSlots").asInt());
  }

  private JsonNode find(String agent) throws InterruptedException {
    for (JsonNode found : admin.ask(client -> client.get("agents")).path("agents")) {
      if (found.path("id").asText().equals(agent)) {
        return found;
      }
    }
    return JsonNodeFactory.instance.objectNode();
  }
}

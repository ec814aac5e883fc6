package io.cairn.cli.agents;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.cli.client.AdminOptions;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Contains the agent commands that only send one request. */
public final class AgentVerbs {
  private AgentVerbs() {}

  /** Implements {@code cairn agent undrain}, which lets a drained agent get tasks again. */
  @Command(
      name = "undrain",
      description = "Let a drained agent get tasks again; the same as 'agent drain --undo'.",
      footer = {"", "Example:  cairn agent undrain a2"},
      mixinStandardHelpOptions = true)
  public static final class Undrain implements Callable<Integer> {
    @Mixin private AdminOptions admin = new AdminOptions();
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "ID", description = "The agent's id, as 'agent list' shows it.")
    private String id = "";

    @Override
    public Integer call() throws InterruptedException {
      return tell(admin, spec, id, AdminClient::undrainAgent, " may get tasks again");
    }
  }

  /** Implements {@code cairn agent readmit}, which lifts the exclusions of a sick agent. */
  @Command(
      name = "readmit",
      description = {
        "Let an agent that was excluded as sick get tasks again at once.",
        "",
        "If it is still sick, it is excluded again after 30 seconds."
      },
      footer = {"", "Example:  cairn agent readmit a2"},
      mixinStandardHelpOptions = true)
  public static final class Readmit implements Callable<Integer> {
    @Mixin private AdminOptions admin = new AdminOptions();
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "ID", description = "The agent's id, as 'agent list' shows it.")
    private String id = "";

    @Override
    public Integer call() throws InterruptedException {
      return tell(admin, spec, id, AdminClient::readmitAgent, " is readmitted");
    }
  }

  /** Implements {@code cairn agent remove}, which makes the cluster forget a lost agent. */
  @Command(
      name = "remove",
      description = {
        "Remove a lost agent that will not come back. This clears its alarm.",
        "",
        "If the agent starts again after all, it joins like a new agent."
      },
      footer = {"", "Example:  cairn agent remove a2"},
      mixinStandardHelpOptions = true)
  public static final class Remove implements Callable<Integer> {
    @Mixin private AdminOptions admin = new AdminOptions();
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "ID", description = "The agent's id, as 'agent list' shows it.")
    private String id = "";

    @Override
    public Integer call() throws InterruptedException {
      return tell(admin, spec, id, AdminClient::removeAgent, " is removed");
    }
  }

  private interface Verb {
    Accepted send(AdminClient client, String agent) throws InterruptedException;
  }

  private static int tell(AdminOptions admin, CommandSpec spec, String id, Verb verb, String done)
      throws InterruptedException {
    String agent = AdminOptions.segment("agent's id", id);

    admin.show(
        spec,
        admin.ask(client -> verb.send(client, agent)),
        answer -> List.of("agent " + agent + done));
    return ExitCode.OK;
  }
}

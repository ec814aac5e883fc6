package io.cairn.cli.operations;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.cli.CliException;
import io.cairn.cli.changes.StateLoss;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn cluster restart}, which restarts all coordinators and agents one by one.
 * The user supplies the shell command that restarts a process.
 */
@Command(
    name = "restart",
    description = {
      "Restart all processes one by one, and wait for a healthy cluster after each.",
      "",
      "Jobs keep running. Each agent is drained, and is restarted once all standbys are in step."
          + " The leader is restarted last, after it has transferred leadership. Jobs move"
          + " to the agents that are done, and each pool is evened out in the end. Agents that are"
          + " lost or drained are skipped, and named.",
      "",
      "SHELL must restart one process, and return when the old process has ended. It gets"
          + " KIND (coordinator or agent), ID and HOST as environment variables. To upgrade the"
          + " cluster, let SHELL install the new version first."
    },
    footer = {
      "",
      "Example:",
      "  cairn cluster restart 'ssh root@$HOST systemctl restart cairn-$KIND'"
    },
    mixinStandardHelpOptions = true)
public final class RestartCommand implements Callable<Integer> {
  @Mixin private Confirmation confirmation = new Confirmation();
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();

  @Parameters(
      paramLabel = "SHELL",
      description = "The command that restarts one process. It is run with 'sh -c'.")
  private String shell = "";

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "300",
      description =
          "How long the cluster may take to become healthy after each restart, and how long a"
              + " drain may make no progress (default ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--in-place",
      description =
          "Restart an agent even if its tasks fit nowhere else. Its jobs then pause. The only"
              + " agent of a pool is always restarted in this way.")
  private boolean inPlace;

  @Override
  public Integer call() throws InterruptedException {
    StateLoss.announce(spec, confirmation, "the restart", admin.ask(AdminClient::jobs));
    PrintWriter err = spec.commandLine().getErr();
    Consumer<String> notes =
        line -> {
          err.println(line);
          err.flush();
        };
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    ArrayNode restarted = answer.putArray("restarted");
    List<String> skipped =
        new RollingRestart(
                admin,
                seconds,
                inPlace,
                this::run,
                id -> {
                  restarted.add(id);
                  notes.accept(id + " is restarted, and the cluster is healthy");
                },
                notes)
            .run();
    skipped.forEach(answer.putArray("skipped")::add);
    String rest = skipped.isEmpty() ? "" : "; skipped: " + String.join(", ", skipped);
    admin.show(spec, answer, all -> List.of(restarted.size() + " processes are restarted" + rest));
    return ExitCode.OK;
  }

  private void run(String kind, String id, String host) throws InterruptedException {
    // The shell command's output goes to standard error, so that standard output contains only the
    // result of 'cairn cluster restart'.
    ProcessBuilder command = new ProcessBuilder("sh", "-c", "exec >&2\n" + shell).inheritIO();
    command.environment().put("KIND", kind);
    command.environment().put("ID", id);
    command.environment().put("HOST", host);
    int code;
    try {
      code = command.start().waitFor();
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, "sh cannot be started: " + e.getMessage(), e);
    }
    if (code != 0) {
      throw new CliException(
          ExitCode.FAILED,
          "the command that should restart "
              + id
              + " on "
              + host
              + " exited with code "
              + code
              + "; fix the cause, check 'cairn status', and run this command again");
    }
  }
}

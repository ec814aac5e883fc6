package io.cairn.cli.operations;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.CliException;
import io.cairn.cli.admin.AdminOptions;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn cluster restart}, which restarts all coordinators and agents one by one
 * with a shell command of the user.
 */
@Command(
    name = "restart",
    description = {
      "Restart every process, one after the other, each when all is well again.",
      "",
      "Jobs go on: an agent's tasks move away before its turn, and the leader comes",
      "last, after it has handed over. SHELL restarts one process, and returns when",
      "the old one has ended; it finds KIND (coordinator or agent), ID and HOST in",
      "its environment. What it installs before makes this an upgrade."
    },
    footer = {
      "",
      "Example:",
      "  cairn cluster restart 'ssh root@$HOST systemctl restart cairn-$KIND'"
    },
    mixinStandardHelpOptions = true)
public final class RestartCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();

  @Parameters(paramLabel = "SHELL", description = "Restarts a process; run by 'sh -c'.")
  private String shell = "";

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "300",
      description = "How long all may take to be well after each (${DEFAULT-VALUE}).")
  private int seconds;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    ArrayNode restarted = answer.putArray("restarted");
    new RollingRestart(
            admin,
            seconds,
            this::run,
            id -> {
              restarted.add(id);
              err.println(id + " is restarted, and all is well");
              err.flush();
            })
        .run();
    admin.show(spec, answer, all -> List.of(restarted.size() + " processes are restarted"));
    return ExitCode.OK;
  }

  private void run(String kind, String id, String host) throws InterruptedException {
    // The shell command's output goes to standard error, so that standard output contains only this
    // command's result.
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
          "what should restart "
              + id
              + " on "
              + host
              + " ended with "
              + code
              + "; cure that, see 'cairn status', and begin again");
    }
  }
}

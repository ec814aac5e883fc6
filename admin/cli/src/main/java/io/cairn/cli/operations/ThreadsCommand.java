package io.cairn.cli.operations;

import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.MemberText;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.output.Format;
import io.cairn.cli.terminal.Screen;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn cluster threads}, which prints a thread dump of one process. */
@Command(
    name = "threads",
    description = {
      "Print a thread dump of a coordinator or an agent.",
      "",
      "The command needs the role operator. For a coordinator, it works without a leader."
    },
    footer = {"", "Example:  cairn cluster threads a1"},
    mixinStandardHelpOptions = true)
public final class ThreadsCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();

  @Parameters(paramLabel = "ID", description = "The id of a coordinator or an agent.")
  private String id = "";

  @Option(names = "--agent", description = "Ask the agent, if a coordinator has the same id.")
  private boolean agent;

  @Override
  public Integer call() throws InterruptedException {
    String wanted = AdminOptions.segment("id", id);
    ClusterInfo cluster = admin.ask(client -> client.stale().cluster());
    ClusterCommand.requireKnown(cluster, wanted);
    boolean coordinator =
        !agent && cluster.members().stream().anyMatch(member -> member.id().equals(wanted));
    MemberText dump =
        admin.ask(
            client ->
                coordinator
                    ? client.diagnostics().memberThreads(wanted)
                    : client.diagnostics().agentThreads(wanted));
    List<String> lines = dump.text().lines().map(VisibleText::of).toList();
    if (admin.output().format() == Format.TABLE) {
      // A frame is one long word, which wrapping would only separate from its "at".
      PrintWriter out = spec.commandLine().getOut();
      lines.forEach(line -> Screen.printUnwrapped(out, line));
      out.flush();
    } else {
      admin.show(spec, dump, answer -> lines);
    }
    return ExitCode.OK;
  }
}

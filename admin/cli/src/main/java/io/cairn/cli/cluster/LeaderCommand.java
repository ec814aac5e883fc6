package io.cairn.cli.cluster;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.LeaderHistory;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code cairn leader}, which shows the leader or transfers leadership. */
@Command(
    name = "leader",
    description = "Show the present and past leaders, or transfer leadership.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class LeaderCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "show",
      description = "Show which coordinator is the leader, and its term.",
      footer = {"", "Example:  cairn leader show"},
      mixinStandardHelpOptions = true)
  int show(@Mixin AdminOptions admin) throws InterruptedException {
    ClusterInfo.Leader leader = admin.ask(AdminClient::cluster).leader();
    if (leader == null) {
      throw new CliException(ExitCode.FAILED, "there is no leader now; is a majority running?");
    }
    admin.show(spec, leader, l -> List.of(l.id() + "  term " + l.term() + "  admin " + l.admin()));
    return ExitCode.OK;
  }

  @Command(
      name = "history",
      description = "List the past leaders, each with its cause and the gap before it.",
      footer = {"", "Example:  cairn leader history"},
      mixinStandardHelpOptions = true)
  int history(
      @Mixin AdminOptions admin,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "20",
              description = "The maximum number of terms (default ${DEFAULT-VALUE}).")
          int limit)
      throws InterruptedException {
    admin.show(spec, admin.ask(client -> client.leaders(Math.max(1, limit))), LeaderCommand::terms);
    return ExitCode.OK;
  }

  private static List<String> terms(LeaderHistory history, Look look) {
    Table table = new Table("TERM", "LEADER", "SINCE", "LED FOR", "GAP BEFORE", "CAUSE");
    for (LeaderHistory.Term term : history.leaders()) {
      long end = term.endedAt() == null ? look.now().toEpochMilli() : term.endedAt();
      boolean known = !term.cause().isEmpty();
      table.row(
          term.term(),
          term.id(),
          PastTime.shown(term.startedAt(), ZoneId.systemDefault()),
          Words.span(Math.max(0, end - term.startedAt())),
          known ? Words.millis(term.gapMillis()) : "",
          known ? term.cause() : term.number() == 1 ? "the first leader" : "not recorded");
    }
    return table.lines(look);
  }

  @Command(
      name = "transfer",
      description = "Transfer leadership to another coordinator.",
      mixinStandardHelpOptions = true,
      footer = {"", "Example:  cairn leader transfer --to c2"})
  int transfer(
      @Mixin AdminOptions admin,
      @Mixin Confirmation confirmation,
      @Option(
              names = "--to",
              paramLabel = "ID",
              description =
                  "The new leader (default: the coordinator whose log is most up to date).")
          @Nullable String to)
      throws InterruptedException {
    // The request may reach several coordinators. Naming the current leader ensures that
    // leadership moves only once.
    String id =
        to == null
            ? admin.ask(AdminClient::cluster).leaderId()
            : AdminOptions.segment("coordinator's id", to);
    confirmation.require(spec, "Hand leadership over" + (to == null ? "?" : " to " + to + "?"));
    Accepted.Transfer answer =
        admin.ask(
            client ->
                to == null ? client.transferLeadershipFrom(id) : client.transferLeadershipTo(id));
    admin.show(spec, answer, done -> List.of(done.leader() + " leads"));
    return ExitCode.OK;
  }
}

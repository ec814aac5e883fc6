package io.cairn.cli.cluster;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.MembershipInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.client.Majority;
import io.cairn.cli.client.WaitOption;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.process.ExitCode;
import io.cairn.process.threads.Daemons;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn member}, which lists, adds, removes and replaces coordinators. */
@Command(
    name = "member",
    description = "List, add, remove and replace coordinators.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class MemberCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "list",
      description = {
        "List the coordinators and their states.",
        "",
        "Without a leader, the command shows what one coordinator knows, and says so."
      },
      mixinStandardHelpOptions = true,
      footer = {"", "Example:  cairn member list -o json"})
  int list(@Mixin AdminOptions admin) throws InterruptedException {
    // If the linearizable read fails, fall back to a stale read, which one coordinator answers
    // alone. Both reads are sent at the same time, so that a slow coordinator delays the command
    // only once.
    AdminClient client = admin.client();
    CompletableFuture<MembershipInfo> known =
        CompletableFuture.supplyAsync(
            () -> stale(client), task -> Daemons.of("members", task).start());
    MembershipInfo answer;
    boolean stale = false;
    try {
      answer = admin.ask(AdminClient::members);
    } catch (CliException noLeader) {
      try {
        answer = known.join();
      } catch (CompletionException nobody) {
        throw noLeader;
      }
      stale = true;
    }
    admin.show(spec, answer, (found, look) -> lines(found.members(), look));
    if (stale) {
      throw new CliException(
          ExitCode.FAILED,
          Majority.answers(answer.members())
              ? "a majority is up, but too busy to confirm this list in time; try again"
              : "there is no leader, or no majority of the coordinators is up; this list may be"
                  + " out of date");
    }
    return ExitCode.OK;
  }

  private static MembershipInfo stale(AdminClient client) {
    try {
      return client.stale().members();
    } catch (InterruptedException e) {
      throw new CompletionException(e);
    }
  }

  @Command(
      name = "add",
      description = {
        "Add a coordinator to the cluster.",
        "",
        "The new coordinator must already be running, with an empty log and 'bootstrap:"
            + " false'. It copies the log first, and then becomes a voter. Repeat the command to"
            + " correct its addresses."
      },
      mixinStandardHelpOptions = true,
      footer = {
        "",
        "Example:  cairn member add c4 --raft h4:7101 --session h4:7201 --admin h4:7301"
      })
  int add(
      @Mixin AdminOptions admin,
      @Mixin WaitOption wait,
      @Mixin MemberAddresses member,
      @Parameters(paramLabel = "ID", description = "The id from the process's configuration.")
          String id)
      throws InterruptedException {
    String name = AdminOptions.segment("coordinator's id", id);
    Accepted.Membership answer =
        new MemberChangeWatch(spec, admin, "", name)
            .await(client -> client.addMember(member.of(name)), wait.seconds());
    admin.show(spec, answer, done -> List.of(name + " is a member and votes"));
    return ExitCode.OK;
  }

  @Command(
      name = "remove",
      description = {
        "Remove a coordinator, whether it is running or not.",
        "",
        "The remaining coordinators must have a majority without it. If it is the leader, it"
            + " transfers leadership first. The process of the removed coordinator exits."
      },
      mixinStandardHelpOptions = true,
      footer = {"", "Example:  cairn member remove c2"})
  int remove(
      @Mixin AdminOptions admin,
      @Mixin WaitOption wait,
      @Mixin Confirmation confirmation,
      @Parameters(paramLabel = "ID", description = "The coordinator's id.") String id)
      throws InterruptedException {
    String name = AdminOptions.segment("coordinator's id", id);
    confirmation.require(spec, "Remove coordinator " + name + "?");
    Accepted.Membership answer =
        new MemberChangeWatch(spec, admin, name, "")
            .await(client -> client.removeMember(name), wait.seconds());
    admin.show(spec, answer, done -> List.of(name + " is removed"));
    return ExitCode.OK;
  }

  @Command(
      name = "replace",
      description = {
        "Replace a coordinator, running or not, with a new one in one step.",
        "",
        "The new coordinator must already be running, with an empty log, 'bootstrap: false'"
            + " and an id of its own."
      },
      mixinStandardHelpOptions = true,
      footer = {
        "",
        "Example:  cairn member replace c2 c4 --raft h4:7101 --session h4:7201 \\",
        "                               --admin h4:7301"
      })
  int replace(
      @Mixin AdminOptions admin,
      @Mixin WaitOption wait,
      @Mixin MemberAddresses member,
      @Mixin Confirmation confirmation,
      @Parameters(
              index = "0",
              paramLabel = "OLD",
              description = "The id of the coordinator to remove.")
          String old,
      @Parameters(
              index = "1",
              paramLabel = "NEW",
              description = "The id of the coordinator to add.")
          String id)
      throws InterruptedException {
    String removed = AdminOptions.segment("coordinator's id", old);
    String added = AdminOptions.segment("coordinator's id", id);
    confirmation.require(spec, "Replace coordinator " + removed + " by " + added + "?");
    Accepted.Membership answer =
        new MemberChangeWatch(spec, admin, removed, added)
            .await(client -> client.replaceMember(removed, member.of(added)), wait.seconds());
    admin.show(spec, answer, done -> List.of(added + " votes in the place of " + removed));
    return ExitCode.OK;
  }

  /** Renders the table of members. {@code cairn health} prints the same table. */
  static List<String> lines(List<MemberHealth> members, Look look) {
    Table table =
        new Table(
            "COORDINATOR",
            "ROLE",
            "STATE",
            "TERM",
            "LOG",
            "APPLIED",
            "LAG",
            "ADMIN",
            "+STATE HASH",
            "+RAFT",
            "+SESSION",
            "+RELEASE");
    List<String> details = new ArrayList<>();
    for (MemberHealth member : members) {
      table.row(
          member.id(),
          member.role(),
          member.verdict(),
          member.term(),
          member.lastLogIndex(),
          member.appliedIndex(),
          member.lag(),
          member.admin(),
          member.stateHash(),
          member.raft(),
          member.session(),
          member.release());
      String detail = member.detail();
      if (!detail.isEmpty()) {
        details.add(member.id() + ": " + detail);
      }
    }
    List<String> lines = new ArrayList<>(table.lines(look));
    lines.addAll(details);
    return lines;
  }
}

package io.cairn.cli.cluster;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.OrphanInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Implements {@code cairn gc}, which finds and deletes orphaned files in the blob store. */
@Command(
    name = "gc",
    description = "Find and delete orphaned files in the blob store.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class GcCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "plan",
      description = {
        "Show which files would be deleted and why. Nothing is deleted.",
        "",
        "The command also lists files that need a person's decision, and compares the size"
            + " of each job's segments with the size of its state."
      },
      footer = {"", "Examples:", "  cairn gc plan", "  cairn gc plan -o wide"},
      mixinStandardHelpOptions = true)
  int plan(@Mixin AdminOptions admin) throws InterruptedException {
    admin.show(spec, admin.ask(AdminClient::findOrphans), GcCommand::planLines);
    return ExitCode.OK;
  }

  @Command(
      name = "run",
      description = {
        "Delete the orphaned files now.",
        "",
        "The command shows the plan and asks for confirmation, unless --yes is given. The"
            + " leader does the same clean-up by itself every few minutes."
      },
      footer = {"", "Examples:", "  cairn gc run", "  cairn gc run --yes -o json"},
      mixinStandardHelpOptions = true)
  int run(@Mixin AdminOptions admin, @Mixin Confirmation confirmation) throws InterruptedException {
    if (!confirmation.isGiven()) {
      PrintWriter err = spec.commandLine().getErr();
      planLines(admin.ask(AdminClient::findOrphans), admin.output().look()).forEach(err::println);
    }
    confirmation.require(spec, "Delete these?");
    admin.show(spec, admin.ask(AdminClient::deleteOrphans), GcCommand::runLines);
    return ExitCode.OK;
  }

  private static List<String> planLines(OrphanInfo plan, Look look) {
    List<String> lines = new ArrayList<>();
    lines.add(plan.count() + " orphans, " + Words.bytes(plan.bytes()) + " to delete");
    lines.addAll(orphans(plan.delete(), look));
    lines.addAll(kept(plan.keep(), look));
    Table space = new Table("JOB", "SEGMENTS", "STATE", "AMPLIFICATION");
    for (OrphanInfo.Space job : plan.space()) {
      space.row(
          "job-" + job.jobId(),
          Words.bytes(job.liveBytes()),
          Words.bytes(job.stateBytes()),
          String.format(Locale.ROOT, "%.2f", job.amplification()));
    }
    lines.addAll(space.lines(look));
    return lines;
  }

  private static List<String> runLines(OrphanInfo.Deletion swept, Look look) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "deleted "
            + swept.count()
            + " orphans, "
            + Words.bytes(swept.bytes())
            + "; "
            + swept.left()
            + " left for the next run");
    lines.addAll(orphans(swept.deleted(), look));
    lines.addAll(kept(swept.keep(), look));
    return lines;
  }

  private static List<String> orphans(List<OrphanInfo.Orphan> rows, Look look) {
    if (rows.isEmpty()) {
      return List.of();
    }
    Table table = new Table("WHY", "SIZE", "PATH");
    for (OrphanInfo.Orphan row : rows) {
      table.row(row.why(), Words.bytes(row.bytes()), row.path());
    }
    return table.lines(look);
  }

  private static List<String> kept(List<OrphanInfo.Kept> rows, Look look) {
    if (rows.isEmpty()) {
      return List.of();
    }
    Table table = new Table("LEFT FOR A PERSON", "SIZE", "BECAUSE");
    for (OrphanInfo.Kept row : rows) {
      table.row(row.path(), Words.bytes(row.bytes()), row.reason());
    }
    return table.lines(look);
  }
}

package io.cairn.cli.inspection;

import io.cairn.admin.answer.UsageInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job usage}, which shows the storage that each job takes. */
@Command(
    name = "usage",
    description = {
      "Show each job's use of the blob store and of the agents' disks.",
      "",
      "CODE is the job's jars and libraries, which jobs may share. With -o wide, the disks are"
          + " listed by agent."
    },
    footer = {"", "Example:  cairn job usage -o wide"},
    mixinStandardHelpOptions = true)
public final class JobUsageCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();

  @Override
  public Integer call() throws InterruptedException {
    UsageInfo usage = admin.ask(client -> client.diagnostics().usage());
    admin.show(spec, usage, JobUsageCommand::lines);
    if (!usage.missing().isEmpty()) {
      AdminOptions.warn(
          spec,
          List.of(
              "these agents gave no answer, or run a release before 0.6.0: "
                  + String.join(", ", usage.missing())));
    }
    return ExitCode.OK;
  }

  private static List<String> lines(UsageInfo usage, Look look) {
    Table jobs =
        new Table("JOB", "NAME", "CHECKPOINTS", "SAVEPOINTS", "CODE", "ON AGENTS", "+BY AGENT");
    for (UsageInfo.Job job : usage.jobs()) {
      List<String> disks = new ArrayList<>();
      job.diskBytes().forEach((agent, bytes) -> disks.add(agent + " " + Words.bytes(bytes)));
      jobs.row(
          "job-" + job.id(),
          job.name().isEmpty() ? "(forgotten)" : job.name(),
          Words.bytes(job.checkpointBytes()),
          Words.bytes(job.savepointBytes()),
          Words.bytes(job.codeBytes()),
          Words.bytes(job.allDiskBytes()),
          String.join(", ", disks));
    }
    Table agents = new Table("AGENT", "JOBS", "JARS AND OTHER", "FREE");
    for (UsageInfo.Disk disk : usage.agents()) {
      agents.row(
          disk.agent(),
          Words.bytes(disk.jobBytes()),
          Words.bytes(disk.otherBytes()),
          Words.bytes(disk.freeBytes()));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "The store holds %s, of which jars and libraries take %s."
            .formatted(Words.bytes(usage.storeBytes()), Words.bytes(usage.codeBytes())));
    lines.add("");
    lines.addAll(usage.jobs().isEmpty() ? List.of("no jobs") : jobs.lines(look));
    if (!usage.agents().isEmpty()) {
      lines.add("");
      lines.addAll(agents.lines(look));
    }
    return lines;
  }
}

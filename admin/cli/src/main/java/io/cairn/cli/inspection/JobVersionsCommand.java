package io.cairn.cli.inspection;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.VersionsInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import io.cairn.cli.wanted.JobVersion;
import io.cairn.process.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job versions}, which lists the versions to which a job can return. */
@Command(
    name = "versions",
    description = {
      "List the versions to which a job can be rolled back.",
      "",
      "CUT is the version's last checkpoint, if it is still kept. A version that is marked 'only"
          + " the cut' cannot use today's state."
    },
    footer = {"", "Example:  cairn job versions word-count"},
    mixinStandardHelpOptions = true)
public final class JobVersionsCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Override
  public Integer call() throws InterruptedException {
    admin.show(spec, admin.askJob(job, JobClient::versions), JobVersionsCommand::table);
    return ExitCode.OK;
  }

  private static Iterable<String> table(VersionsInfo versions, Look look) {
    Table table = new Table("VERSION", "JAR", "REPLACED", "CUT", "KEPT FOR", "NOTE");
    String present =
        versions.returnedTo() == 0 ? "present" : "present, as " + versions.returnedTo();
    table.row(versions.present(), JobVersion.shown(versions.jarSha256()), "", "", "", present);
    for (VersionsInfo.Previous version : versions.previous()) {
      VersionsInfo.Cut cut = version.cut();
      long left = cut == null ? 0 : cut.keptUntil() - look.now().toEpochMilli();
      table.row(
          version.version(),
          JobVersion.shown(version.jarSha256()),
          look.ago(version.replacedAt()),
          cut == null ? "" : "job-" + cut.job() + "/" + cut.checkpoint(),
          left > 0 ? Words.span(left) : "",
          version.irreversible() ? "only the cut" : "");
    }
    return table.lines(look);
  }
}

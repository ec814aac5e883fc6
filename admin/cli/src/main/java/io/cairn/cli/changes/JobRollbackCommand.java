package io.cairn.cli.changes;

import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.wanted.RollbackOptions;
import io.cairn.process.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job rollback}, which returns a job to a previous version. */
@Command(
    name = "rollback",
    description = {
      "Return a job to its previous version.",
      "",
      "The old code continues on today's state, so no output is lost or repeated. If it cannot use"
          + " that state, or with --to-cut, it continues from its own last checkpoint instead. That"
          + " repeats output, so the command first says which, and asks.",
      "",
      "If the old code fails on probation, the job goes on as before. A job that has ended is"
          + " started again. An upgrade that is not done yet is withdrawn."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job rollback word-count",
      "  cairn job rollback word-count --to-cut --dry-run"
    },
    mixinStandardHelpOptions = true)
public final class JobRollbackCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private RollbackOptions options = new RollbackOptions();
  @Mixin private Confirmation confirmation = new Confirmation();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Override
  public Integer call() throws InterruptedException {
    options.check();
    JobInfo found = admin.askJob(job, JobClient::info);
    try {
      new JobRollback(admin, spec, options, confirmation).run(found);
    } catch (AdminException e) {
      throw AdminOptions.failed(e);
    }
    return ExitCode.OK;
  }
}

package io.cairn.cli.admin;

import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.wanted.ChangeOptions;
import io.cairn.process.ExitCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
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
      "A job that has failed or was stopped is started again. A new version that is still on"
          + " probation is given up."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job rollback word-count",
      "  cairn job rollback word-count --to-cut --dry-run"
    },
    mixinStandardHelpOptions = true)
final class JobRollbackCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private ChangeOptions options = new ChangeOptions();
  @Mixin private Confirmation confirmation = new Confirmation();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Option(
      names = "--to",
      paramLabel = "NUMBER",
      description = "An earlier version than the previous one; 'cairn job versions' lists them.")
  private @Nullable Long version;

  @Option(
      names = "--to-cut",
      description =
          "Return to the old version's state too, for example because the new version has damaged"
              + " it. The input since then is processed again.")
  private boolean toCut;

  @Option(names = "--keep-state", description = "Keep today's state, or change nothing.")
  private boolean keepState;

  @Override
  public Integer call() throws InterruptedException {
    if (toCut && keepState) {
      throw new CliException(ExitCode.USAGE, "--to-cut cannot be combined with --keep-state");
    }
    JobRollback.State state =
        toCut
            ? JobRollback.State.CUT
            : keepState ? JobRollback.State.TODAY : JobRollback.State.BEST;
    JobInfo found = admin.askJob(job, JobClient::info);
    try {
      new JobRollback(admin, spec, options, confirmation, state).run(found, version);
    } catch (AdminException e) {
      throw AdminOptions.failed(e);
    }
    return ExitCode.OK;
  }
}

package io.cairn.cli.jobs;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.cli.CliException;
import io.cairn.cli.changes.JobStart;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Contains the commands {@code cairn job restart} and {@code cairn job cancel}. */
final class JobVerbs {
  private JobVerbs() {}

  /** Implements {@code cairn job restart}, which restarts a job from a completed checkpoint. */
  @Command(
      name = "restart",
      description = {
        "Restart a job at once from its newest completed checkpoint.",
        "",
        "The input since that checkpoint is processed again. A job that has FAILED, or was"
            + " cancelled or stopped with a savepoint, runs again under a new id, with its code,"
            + " arguments and settings.",
        "",
        "A job is HELD if its newest checkpoint is damaged. Either repair the checkpoint"
            + " and restart the job, or use --from to give up the newer checkpoints. With --from,"
            + " output that was committed since the older checkpoint is committed again. A"
            + " job is also HELD if it keeps killing its agents. A restart then lets"
            + " it try again."
      },
      footer = {
        "",
        "Examples:",
        "  cairn job restart word-count --yes",
        "  cairn job restart word-count --from 41"
      },
      mixinStandardHelpOptions = true)
  static final class Restart implements Callable<Integer> {
    @Mixin private AdminOptions admin = new AdminOptions();
    @Mixin private Confirmation confirmation = new Confirmation();
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "JOB", description = "The job's name or id.")
    private String job = "";

    @Mixin private OutcomeOption outcome = new OutcomeOption();

    @Option(
        names = "--from",
        paramLabel = "CHECKPOINT",
        description = "For a HELD job: the id of an older checkpoint to restart from.")
    private @Nullable Long from;

    @Option(
        names = "--older",
        description =
            "For a FAILED or CANCELLED job: if the state that matches the name's committed output"
                + " has been deleted, continue from an older one, and repeat output.")
    private boolean older;

    @Option(
        names = "--fresh",
        description = "For a FAILED or CANCELLED job: start without state, and repeat all output.")
    private boolean fresh;

    @Override
    public Integer call() throws InterruptedException {
      String target = AdminOptions.job(job);
      if (from != null && from < 1) {
        throw new CliException(
            ExitCode.USAGE, "--from must be a checkpoint id of 1 or more, but is " + from);
      }

      if ((older && fresh) || (from != null && (older || fresh))) {
        throw new CliException(ExitCode.USAGE, "give only one of --from, --older and --fresh");
      }
      String where = fresh ? "an empty state" : "its newest completed checkpoint";
      String question = "restart " + job + " from " + where + "?";
      if (from != null) {

        where = "checkpoint " + from;
        question =
            "give up all newer checkpoints of "
                + job
                + ", and commit again what was committed since "
                + where
                + "?";
      }
      String message = "told " + job + " to begin again from " + where;
      confirmation.require(spec, question);
      Accepted.Job answer = admin.askJob(target, this::restart);
      AdminOptions.warn(spec, answer.warnings());
      if (answer.jobId() == 0) {
        return outcome.show(admin, spec, answer, answer.operationId(), List.of(message));
      }
      String id = "job-" + answer.jobId();
      admin.show(spec, answer, begun -> List.of(job + " begins again as " + id));
      return JobStart.follow(admin, spec, answer.jobId(), JobStart.LONGEST_RESTORE);
    }

    private Accepted.Job restart(JobClient client) throws InterruptedException {
      if (from != null) {
        return client.restartFrom(from);
      }
      if (fresh) {
        return client.restartFresh();
      }
      return older ? client.restartAcceptingOlder() : client.restart();
    }
  }

  /** Implements {@code cairn job cancel}, which ends a job without a final checkpoint. */
  @Command(
      name = "cancel",
      description = {
        "End a job at once, without a final checkpoint; the same as 'job stop --cancel'.",
        "",
        "A job that is submitted under the same name continues from the newest checkpoint."
            + " It runs with the submitted parallelism, not with that of an earlier 'job"
            + " rescale'. Cancelling a FAILED job clears its alarm."
      },
      footer = {"", "Example:  cairn job cancel word-count --yes"},
      mixinStandardHelpOptions = true)
  static final class Cancel implements Callable<Integer> {
    @Mixin private AdminOptions admin = new AdminOptions();
    @Mixin private Confirmation confirmation = new Confirmation();
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "JOB", description = "The job's name or id.")
    private String job = "";

    @Override
    public Integer call() throws InterruptedException {
      String target = AdminOptions.job(job);
      confirmation.require(spec, "cancel " + job + "?");

      admin.show(
          spec,
          admin.askJob(target, JobClient::cancel),
          answer -> List.of("told " + job + " to cancel"));
      return ExitCode.OK;
    }
  }
}

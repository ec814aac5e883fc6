package io.cairn.cli.admin;

import io.cairn.admin.AdminClient;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn job}. The subcommands {@code list} and {@code stop} are methods of this
 * class, and the others have their own classes.
 */
@Command(
    name = "job",
    description = "Create, list, submit, upgrade, roll back, rescale and stop jobs.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      JobNewCommand.class,
      JobSubmitCommand.class,
      JobApplyCommand.class,
      JobUpgradeCommand.class,
      JobRollbackCommand.class,
      JobVersionsCommand.class,
      JobRestoreCommand.class,
      JobShowCommand.class,
      JobLogsCommand.class,
      JobTapCommand.class,
      JobProfileCommand.class,
      JobUsageCommand.class,
      JobRescaleCommand.class,
      JobMoveCommand.class,
      JobSetCommand.class,
      JobBadRecordsCommand.class,
      JobVerbs.Restart.class,
      JobVerbs.Cancel.class
    })
public final class JobCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "list",
      description = "List the jobs.",
      mixinStandardHelpOptions = true,
      footer = {"", "Example:  cairn job list -o json"})
  int list(@Mixin AdminOptions admin) throws InterruptedException {
    admin.show(spec, admin.ask(AdminClient::jobs), JobCommand::table);
    return ExitCode.OK;
  }

  @Command(
      name = "stop",
      description = {
        "Stop a job. By default the job is drained first.",
        "",
        "Draining ends the input, takes a final checkpoint and commits all output. With"
            + " --savepoint, the sources stop where they are and all output is committed. Another"
            + " job can then continue from there with 'job submit --from-savepoint JOB/NAME'."
      },
      footer = {
        "",
        "Examples:",
        "  cairn job stop word-count",
        "  cairn job stop word-count --savepoint before-upgrade --yes"
      },
      mixinStandardHelpOptions = true)
  int stop(
      @Mixin AdminOptions admin,
      @Parameters(
              paramLabel = "JOB",
              // JOB is required, but is declared as optional here. In '--savepoint JOB', picocli
              // takes JOB as the value of the option, and would then report the job as missing.
              // StopArguments corrects that.
              arity = "0..1",
              hideParamSyntax = true,
              description = "The job's name or id.")
          @Nullable String typedJob,
      @Option(names = "--cancel", description = "Stop at once, without a final checkpoint.")
          boolean cancel,
      @Option(
              names = "--savepoint",
              paramLabel = "NAME",
              arity = "0..1",
              fallbackValue = "",
              description = "Stop with a savepoint (default name: savepoint-ID).")
          @Nullable String typedSavepoint,
      @Option(
              names = "--take-back",
              description =
                  "Withdraw a stop with --savepoint, if that savepoint is not yet complete.")
          boolean takeBack,
      @Mixin Confirmation confirmation)
      throws InterruptedException {
    CommandLine stop = spec.subcommands().getOrDefault("stop", spec.commandLine());
    StopArguments words = StopArguments.of(stop, typedJob, typedSavepoint);
    String job = AdminOptions.job(words.job());
    String savepoint = words.savepoint();
    if (cancel && savepoint != null) {
      throw new CliException(ExitCode.USAGE, "give either --cancel or --savepoint, not both");
    }
    if (takeBack) {
      return takeBack(admin, job, cancel || savepoint != null);
    }
    String message = cancel ? "cancel" : savepoint == null ? "drain" : "stop with a savepoint";
    confirmation.require(spec, "Tell " + job + " to " + message + "?");
    admin.show(
        spec,
        admin.askJob(
            job,
            client ->
                cancel
                    ? client.cancel()
                    : savepoint == null ? client.drain() : client.stopWithSavepoint(savepoint)),
        answer -> List.of("told " + job + " to " + message));
    return ExitCode.OK;
  }

  private int takeBack(AdminOptions admin, String job, boolean stops) throws InterruptedException {
    if (stops) {
      throw new CliException(
          ExitCode.USAGE, "--take-back cannot be combined with --cancel or --savepoint");
    }

    admin.show(
        spec,
        admin.askJob(job, JobClient::takeBackStop),
        answer -> List.of(job + " keeps running"));
    return ExitCode.OK;
  }

  static List<String> table(List<JobInfo> jobs, Look look) {
    if (jobs.isEmpty()) {
      return List.of("no jobs");
    }
    Table table =
        new Table(
            "JOB",
            "NAME",
            "STATE",
            "ATTEMPT",
            "TASKS",
            "LAST CHECKPOINT",
            "ABORTED",
            "+COMPLETED",
            "+RESTARTS",
            "+CHECKPOINTING",
            "+SINCE",
            jobs.stream().allMatch(job -> job.pool().isEmpty()) ? "+POOL" : "POOL");
    List<String> reasons = new ArrayList<>();
    for (JobInfo job : jobs) {
      table.row(
          "job-" + job.id(),
          job.name(),
          job.state(),
          job.attempt(),
          job.runningTasks() + "/" + job.tasks(),
          job.lastCompleted(),
          job.counts().aborted(),
          job.counts().completed(),
          job.restarts(),
          job.checkpointing(),
          job.since() != null ? look.since(job.since()) : "",
          Pools.checked(job.pool()));
      String reason = job.reason();
      if (!reason.isEmpty()) {
        reasons.add("job-" + job.id() + ": " + reason);
      }
    }
    List<String> lines = new ArrayList<>(table.lines(look));
    if (!reasons.isEmpty()) {
      lines.add("");
      lines.addAll(reasons);
    }
    return lines;
  }
}

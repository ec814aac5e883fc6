package io.cairn.cli.jobs;

import io.cairn.admin.AdminClient;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.changes.JobApplyCommand;
import io.cairn.cli.changes.JobMoveCommand;
import io.cairn.cli.changes.JobRescaleCommand;
import io.cairn.cli.changes.JobRestoreCommand;
import io.cairn.cli.changes.JobRollbackCommand;
import io.cairn.cli.changes.JobSubmitCommand;
import io.cairn.cli.changes.JobUpgradeCommand;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.inspection.JobLogsCommand;
import io.cairn.cli.inspection.JobProfileCommand;
import io.cairn.cli.inspection.JobShowCommand;
import io.cairn.cli.inspection.JobTapCommand;
import io.cairn.cli.inspection.JobUsageCommand;
import io.cairn.cli.inspection.JobVersionsCommand;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.ExitCode;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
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
    addMethodSubcommands = false)
public final class JobCommand implements Runnable {
  private static final List<Class<?>> CLASSES =
      List.of(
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
          JobVerbs.Cancel.class);

  @Spec private CommandSpec spec = CommandSpec.create();

  /**
   * Registers the subcommand of this name, or all if there is none. Reading the options of all
   * takes a sixth of a short command's time.
   */
  public static void addSubcommands(CommandLine job, String typed) {
    List<AnnotatedElement> all = new ArrayList<>(CLASSES);
    all.addAll(CommandLine.getCommandMethods(JobCommand.class, null));
    List<AnnotatedElement> named =
        all.stream().filter(one -> one.getAnnotation(Command.class).name().equals(typed)).toList();
    (named.isEmpty() ? all : named).forEach(job::addSubcommand);
  }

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
        "Stop a job with a savepoint.",
        "",
        "The sources stop where they are, and all output is committed. The next job of this name"
            + " continues from there. With --drain, the input ends instead: all windows close, and"
            + " no job can continue."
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
      @Mixin WithoutSavepoint without,
      @Option(
              names = "--savepoint",
              paramLabel = "NAME",
              arity = "0..1",
              fallbackValue = "",
              description = "The name of the savepoint (default: savepoint-ID).")
          @Nullable String typedSavepoint,
      @Mixin Confirmation confirmation,
      @Mixin OutcomeOption outcome)
      throws InterruptedException {
    CommandLine stop = spec.subcommands().getOrDefault("stop", spec.commandLine());
    StopArguments words = StopArguments.of(stop, typedJob, typedSavepoint);
    String job = AdminOptions.job(words.job());
    String savepoint = words.savepoint();
    if (Stream.of(without.cancel, without.drain, without.takeBack, savepoint != null)
            .filter(given -> given)
            .count()
        > 1) {
      throw new CliException(
          ExitCode.USAGE, "give only one of --savepoint, --drain, --cancel and --take-back");
    }
    if (without.takeBack) {
      admin.show(
          spec,
          admin.askJob(job, JobClient::takeBackStop),
          answer -> List.of(job + " keeps running"));
      return ExitCode.OK;
    }
    String message = without.cancel ? "cancel" : without.drain ? "drain" : "stop with a savepoint";
    String cost = without.drain ? "No job can continue a drained one." : "";
    confirmation.require(spec, (cost + " Tell " + job + " to " + message + "?").strip());
    String name = Objects.requireNonNullElse(savepoint, "");
    Accepted answer =
        admin.askJob(
            job,
            client ->
                without.cancel
                    ? client.cancel()
                    : without.drain ? client.drain() : client.stopWithSavepoint(name));
    return outcome.show(
        admin, spec, answer, answer.operationId(), List.of("told " + job + " to " + message));
  }

  /** The options of {@code job stop} that take no savepoint. */
  static final class WithoutSavepoint {
    @Option(names = "--drain", description = "End the input, and commit all output.")
    private boolean drain;

    @Option(names = "--cancel", description = "Stop at once, without a final checkpoint.")
    private boolean cancel;

    @Option(
        names = "--take-back",
        description = "Withdraw a stop, if its savepoint is not yet complete.")
    private boolean takeBack;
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

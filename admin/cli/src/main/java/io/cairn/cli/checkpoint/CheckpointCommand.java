package io.cairn.cli.checkpoint;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.CheckpointName;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.offline.DeleteCommand;
import io.cairn.cli.offline.InspectCommand;
import io.cairn.cli.offline.VerifyCommand;
import io.cairn.process.ExitCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn checkpoint}. The short subcommands are methods of this class, and the
 * others have their own classes.
 */
@Command(
    name = "checkpoint",
    description = "List, watch, trigger, abort, pause and delete checkpoints.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      ShowCommand.class,
      WatchCommand.class,
      VerifyCommand.class,
      InspectCommand.class,
      DeleteCommand.class
    })
public final class CheckpointCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "list",
      description = "List a job's checkpoints, newest first.",
      footer = {
        "",
        "Examples:",
        "  cairn checkpoint list word-count",
        "  cairn checkpoint list word-count --slowest",
        "  cairn checkpoint list word-count --limit 200 -o json"
      },
      mixinStandardHelpOptions = true)
  int list(
      @Mixin AdminOptions admin,
      @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
          String job,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "20",
              description = "The maximum number of checkpoints to list (default ${DEFAULT-VALUE}).")
          int limit,
      @Option(names = "--aborted", description = "List only the checkpoints that were aborted.")
          boolean aborted,
      @Option(
              names = "--slowest",
              description = "List the slowest checkpoint of each recent period, with its cause.")
          boolean slowest)
      throws InterruptedException {
    if (aborted && slowest) {
      throw new CliException(ExitCode.USAGE, "give either --aborted or --slowest");
    }
    if (slowest) {
      admin.show(
          spec,
          admin.askJob(job, client -> client.slowestCheckpoints(limit)),
          CheckpointLines::slowest);
      return ExitCode.OK;
    }
    admin.show(
        spec,
        admin.askJob(
            job, client -> aborted ? client.abortedCheckpoints(limit) : client.checkpoints(limit)),
        CheckpointLines::list);
    return ExitCode.OK;
  }

  @Command(
      name = "trigger",
      description = {
        "Trigger a checkpoint now.",
        "",
        "With --wait, the command watches the checkpoint until it ends, and exits with 1 if"
            + " it was aborted."
      },
      footer = {
        "",
        "Examples:",
        "  cairn checkpoint trigger word-count --full",
        "  cairn checkpoint trigger word-count --wait && deploy"
      },
      mixinStandardHelpOptions = true)
  int trigger(
      @Mixin AdminOptions admin,
      @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
          String job,
      @Option(
              names = "--full",
              description = "Take a full checkpoint instead of an incremental one.")
          boolean full,
      @Option(names = "--wait", description = "Watch the checkpoint until it ends.") boolean wait)
      throws InterruptedException {
    Accepted.Checkpoint answer =
        admin.askJob(
            job, client -> full ? client.triggerFullCheckpoint() : client.triggerCheckpoint());
    long id = answer.checkpointId();
    if (wait) {
      return new CheckpointWatch(spec, admin, job).follow(id);
    }
    admin.show(spec, answer, a -> List.of("checkpoint " + id + " of " + job + " begins"));
    return ExitCode.OK;
  }

  @Command(
      name = "abort",
      description = "Abort a checkpoint that is in progress.",
      footer = {"", "Example:  cairn checkpoint abort word-count 13 --reason 'disk is full'"},
      mixinStandardHelpOptions = true)
  int abort(
      @Mixin AdminOptions admin,
      @Parameters(index = "0", paramLabel = "JOB", description = CheckpointName.JOB_HELP)
          String typedJob,
      @Parameters(
              index = "1",
              arity = "0..1",
              hideParamSyntax = true,
              paramLabel = "ID",
              description = "The checkpoint's id, or a savepoint's name.")
          @Nullable String typedId,
      @Option(
              names = "--reason",
              paramLabel = "TEXT",
              description = "A reason to record in the checkpoint's history.")
          @Nullable String reason,
      @Mixin Confirmation confirmation)
      throws InterruptedException {
    CheckpointName name = CheckpointName.parse(typedJob, typedId).located(admin);
    String job = name.job();
    String which = "which checkpoint? 'cairn checkpoint list " + job + "' shows their ids";
    long id = name.id(admin).orElseThrow(() -> new CliException(ExitCode.USAGE, which));
    confirmation.require(spec, "Abort checkpoint " + id + " of " + job + "?");

    admin.show(
        spec,
        admin.askJob(job, client -> client.abortCheckpoint(id, reason == null ? "" : reason)),
        answer -> List.of("checkpoint " + id + " of " + job + " is aborted"));
    return ExitCode.OK;
  }

  @Command(
      name = "pause",
      description = "Pause the periodic checkpoints of a job.",
      footer = {"", "Example:  cairn checkpoint pause word-count"},
      mixinStandardHelpOptions = true)
  int pause(
      @Mixin AdminOptions admin,
      @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
          String job)
      throws InterruptedException {
    return checkpointing(admin, job, JobClient::pauseCheckpoints, "paused");
  }

  @Command(
      name = "resume",
      description = "Resume the periodic checkpoints of a job.",
      footer = {"", "Example:  cairn checkpoint resume word-count"},
      mixinStandardHelpOptions = true)
  int resume(
      @Mixin AdminOptions admin,
      @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
          String job)
      throws InterruptedException {
    return checkpointing(admin, job, JobClient::resumeCheckpoints, "resumed");
  }

  private int checkpointing(
      AdminOptions admin,
      String job,
      AdminOptions.Call<JobClient, Accepted.Settings> change,
      String done)
      throws InterruptedException {

    admin.show(
        spec,
        admin.askJob(job, change),
        answer -> List.of("periodic checkpoints of " + job + ": " + done));
    return ExitCode.OK;
  }
}

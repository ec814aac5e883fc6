package io.cairn.cli.checkpoint;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.CheckpointName;
import io.cairn.process.ExitCode;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn checkpoint show}, which shows one checkpoint and the progress of its
 * tasks.
 */
@Command(
    name = "show",
    description = {
      "Show one checkpoint and its tasks, the slowest first.",
      "",
      "For a completed checkpoint, the command shows the critical path from the request to"
          + " the sinks' commits. For any other, it shows what the checkpoint lacks, and the"
          + " reason of an abort."
    },
    footer = {
      "",
      "Examples:",
      "  cairn checkpoint show word-count 13",
      "  cairn checkpoint show word-count 13 -o json | jq '.tasks[].phase'"
    },
    mixinStandardHelpOptions = true)
final class ShowCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = CheckpointName.JOB_HELP)
  private String typedJob = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "ID",
      description = "The checkpoint's id, or a savepoint's name (default: the newest completed).")
  private @Nullable String typedId;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "The maximum number of tasks to list (default ${DEFAULT-VALUE}); -o wide lists all.")
  private int limit;

  @Override
  public Integer call() throws InterruptedException {
    CheckpointName name = CheckpointName.parse(typedJob, typedId).located(admin);
    String job = name.job();
    OptionalLong named = name.id(admin);
    long id = named.isPresent() ? named.getAsLong() : newest(job);
    CheckpointInfo checkpoint = admin.askJob(job, client -> client.checkpoint(id));
    admin.show(
        spec,
        checkpoint,
        (answer, look) -> CheckpointLines.detail(job, answer, Math.max(1, limit), look));
    return ExitCode.OK;
  }

  private long newest(String job) throws InterruptedException {
    long id = admin.askJob(job, JobClient::info).lastCompleted();
    if (id == 0) {
      throw new CliException(
          ExitCode.FAILED,
          job
              + " has completed no checkpoint; 'cairn checkpoint list "
              + job
              + "' shows the others");
    }
    return id;
  }
}

package io.cairn.cli.checkpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.cairn.cli.admin.AdminException;
import io.cairn.cli.admin.AdminOptions;
import io.cairn.process.ExitCode;
import java.util.concurrent.Callable;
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
      "If barrier alignment took long, the line 'late' names the barrier that the tasks"
          + " waited for. For an aborted checkpoint, the command shows the reason and the task"
          + " that caused it."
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

  @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Parameters(index = "1", paramLabel = "ID", description = "The checkpoint's id.")
  private long id;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "The maximum number of tasks to list (default ${DEFAULT-VALUE}); -o wide lists all.")
  private int limit;

  @Override
  public Integer call() throws InterruptedException {
    String path = AdminOptions.ofJob(job, "/checkpoints/" + id);
    JsonNode checkpoint = admin.ask(client -> client.get(path));
    boolean needsEdges =
        !admin.output().format().isForPrograms() && LateBarrier.needsEdges(checkpoint);
    JsonNode edges = needsEdges ? readEdges() : MissingNode.getInstance();
    admin.show(
        spec,
        checkpoint,
        (answer, look) -> CheckpointLines.detail(job, answer, edges, Math.max(1, limit), look));
    return ExitCode.OK;
  }

  /** Reads the edges of the job's graph. If that fails, the checkpoint is shown without them. */
  private JsonNode readEdges() throws InterruptedException {
    try {
      return admin.client().get(AdminOptions.ofJob(job, "")).path("edges");
    } catch (AdminException unavailable) {
      return MissingNode.getInstance();
    }
  }
}

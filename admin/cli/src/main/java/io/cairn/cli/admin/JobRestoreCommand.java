package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.TypedPlace;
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

/**
 * Implements {@code cairn job restore}, which resumes a job of a lost cluster from that cluster's
 * blob store.
 */
@Command(
    name = "restore",
    description = {
      "Go on with a job of another cluster, which is gone, from what it left in the",
      "blob store: its newest checkpoint, with the job's code and arguments.",
      "",
      "This cluster needs a blob store root of its own. The other's files are only",
      "read, and needed until this job has its first completed checkpoint."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job restore hdfs://namenode:8020/cairn/jobs/7",
      "  cairn job restore hdfs://namenode:8020/cairn/jobs/7/savepoints/last-41"
    },
    mixinStandardHelpOptions = true)
final class JobRestoreCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "DIRECTORY",
      description = {
        "URI of the job's directory, or of one of its checkpoints or savepoints; of a",
        "savepoint that was copied elsewhere, of the copy."
      })
  private String directory = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Unique among running jobs (default: the one it had).")
  private @Nullable String name;

  @Option(
      names = "--older",
      description = {
        "Restore the named checkpoint although a newer one is there: what sinks",
        "committed since then is committed again."
      })
  private boolean older;

  @Option(names = "--no-wait", description = "Return when it is submitted, whatever comes of it.")
  private boolean noWait;

  @Override
  public Integer call() throws InterruptedException {
    // A local path is sent as a file URI. All coordinators and agents must see the same files
    // there.
    String from = TypedPlace.uri(directory).toString();
    ObjectNode body = RequestBodies.plain().put("from", from);
    if (name != null) {
      body.put("name", name);
    }
    if (older) {
      body.put("older", true);
    }
    JsonNode answer = admin.ask(client -> client.postSlow("restores", body));
    String id = "job-" + answer.path("jobId").asLong();
    admin.show(spec, answer, a -> List.of(id + " restored from " + directory));
    return noWait ? ExitCode.OK : JobStart.follow(admin, spec, id, JobStart.LONGEST_RESTORE);
  }
}

package io.cairn.cli.changes;

import io.cairn.admin.answer.Accepted;
import io.cairn.cli.TypedPlace;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.PoolName;
import io.cairn.process.ExitCode;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn job restore}, which is used after a whole cluster has been lost. It
 * resumes one of the lost cluster's jobs in this cluster, using the checkpoints in the lost
 * cluster's blob store.
 */
@Command(
    name = "restore",
    description = {
      "Resume a job of a lost cluster from that cluster's blob store.",
      "",
      "The job starts from its newest checkpoint, with its old code and arguments. This"
          + " cluster needs a blob store root of its own. The old cluster's files are only read."
          + " They must be kept until the restored job has completed its first checkpoint.",
      "",
      "The command also starts a job of this cluster from a backup, from a repaired savepoint, or"
          + " after the cluster has forgotten it. The job keeps its settings."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job restore hdfs://namenode:8020/cairn --job word-count",
      "  cairn job restore hdfs://namenode:8020/cairn/jobs/7",
      "  cairn job restore hdfs://namenode:8020/cairn/jobs/7/savepoints/last-41"
    },
    mixinStandardHelpOptions = true)
public final class JobRestoreCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "DIRECTORY",
      description =
          "The URI of a directory: the job's own directory, one of its checkpoints or"
              + " savepoints, or a copied savepoint.")
  private String directory = "";

  @Option(
      names = "--job",
      paramLabel = "NAME",
      description =
          "Restore the newest job of this name. DIRECTORY is then the root of a blob store or of"
              + " a backup.")
  private String job = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The job's name, unique among running jobs (default: its old name).")
  private String name = "";

  @Option(
      names = "--pool",
      paramLabel = "POOL",
      converter = PoolName.class,
      description = "The pool of agents that runs the job (default: its old pool).")
  private String pool = "";

  @Option(
      names = "--older",
      description =
          "Restore the checkpoint although a newer one exists, or although it does not match"
              + " the output that the job's name has committed. Output is then repeated or lost.")
  private boolean older;

  @Option(
      names = "--no-wait",
      description = "Return once the job is submitted, without waiting for it to run.")
  private boolean noWait;

  @Override
  public Integer call() throws InterruptedException {
    // A local path is sent as a file URI. All coordinators and agents must see the same files at
    // that path.
    URI from = TypedPlace.uri(directory);
    admin.awaitLeader(spec);
    Accepted.Job answer = admin.ask(client -> client.restoreInPool(from, job, name, older, pool));
    AdminOptions.warn(spec, answer.warnings());
    String id = "job-" + answer.jobId();
    admin.show(spec, answer, a -> List.of(id + " restored from " + directory));
    return noWait
        ? ExitCode.OK
        : JobStart.follow(admin, spec, answer.jobId(), JobStart.LONGEST_RESTORE);
  }
}

package io.cairn.cli.offline;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.CheckpointName;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn checkpoint delete}. The cluster deletes what it lists, and {@link
 * UnlistedFiles} deletes the rest.
 */
@Command(
    name = "delete",
    description = {
      "Delete checkpoints of an ended job permanently.",
      "",
      "A name stands for all ended jobs that have had it. Their savepoints stay. A checkpoint that"
          + " another job still restores is never deleted.",
      "",
      "Give a directory to delete what no cluster lists: an imported savepoint, a backup, or with"
          + " --all the checkpoints of a job that the cluster has forgotten. That needs write"
          + " access to the store."
    },
    footer = {
      "",
      "Examples:",
      "  cairn checkpoint delete shop --all",
      "  cairn checkpoint delete job-7 72 --yes",
      "  cairn checkpoint delete hdfs://nn:8020/cairn/jobs/7/savepoints/imported-41"
    },
    mixinStandardHelpOptions = true)
public final class DeleteCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Parameters(
      index = "0",
      paramLabel = "JOB",
      description = CheckpointName.JOB_HELP + " Or the path or URI of a directory.")
  private String typed = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "The checkpoint's id.")
  private @Nullable String typedId;

  @Option(names = "--all", description = "Delete all checkpoints.")
  private boolean all;

  @Option(
      names = "--force",
      description =
          "Delete even the only state from which a job's name can continue, or files in the store"
              + " of another cluster.")
  private boolean force;

  @Option(
      names = "--hadoop",
      paramLabel = "KEY=VALUE",
      description = "A Hadoop property; may be repeated.")
  private Map<String, String> hadoop = new LinkedHashMap<>();

  @Override
  public Integer call() throws InterruptedException {
    if (typedId == null && CheckpointAddress.isDirectory(typed)) {
      return deleteDirectory(CheckpointPlace.parse(typed, null));
    }
    CheckpointName name = CheckpointName.parse(typed, typedId);
    String id = name.checkpoint();
    if (all == (id != null)) {
      throw new CliException(ExitCode.USAGE, "give either a checkpoint's id or --all");
    } else if (id != null && !id.matches("[0-9]{1,18}")) {
      throw new CliException(
          ExitCode.USAGE,
          ("delete a savepoint with 'cairn savepoint delete %s %s', or give its directory if it was"
                  + " imported")
              .formatted(name.job(), id));
    }
    List<JobInfo> jobs = jobs(name.job());
    long checkpoint = id == null ? 0 : Long.parseLong(id);
    List<JobInfo> chosen =
        all ? jobs.stream().filter(JobInfo::hasEnded).toList() : having(jobs, checkpoint);
    // If no job fits, the refusal is about the last one.
    return delete(chosen.isEmpty() ? List.of(jobs.get(jobs.size() - 1)) : chosen, checkpoint);
  }

  /** Returns the job with an id, or all jobs with a name, the oldest first. */
  private List<JobInfo> jobs(String job) throws InterruptedException {
    JobInfo last = admin.askJob(job, JobClient::info);
    return job.equals(last.name()) || job.startsWith("name:")
        ? admin.ask(AdminClient::jobs).stream()
            .filter(one -> one.name().equals(last.name()))
            .sorted(Comparator.comparingLong(JobInfo::id))
            .toList()
        : List.of(last);
  }

  private List<JobInfo> having(List<JobInfo> jobs, long checkpoint) throws InterruptedException {
    List<JobInfo> found = new ArrayList<>();
    for (JobInfo job : jobs) {
      if (admin.ask(client -> retains(client.job(job.id()), checkpoint))) {
        found.add(job);
      }
    }
    if (found.size() > 1) {
      throw new CliException(
          ExitCode.USAGE,
          "%s all have a checkpoint %d; give the job's id".formatted(ids(found), checkpoint));
    }
    return found;
  }

  private static boolean retains(JobClient job, long checkpoint) throws InterruptedException {
    try {
      return job.checkpoint(checkpoint).state().equals("COMPLETED");
    } catch (AdminException e) {
      if (e.isNotFound()) {
        return false;
      }
      throw e;
    }
  }

  private static String ids(List<JobInfo> jobs) {
    return String.join(", ", jobs.stream().map(job -> "job-" + job.id()).toList());
  }

  private int delete(List<JobInfo> jobs, long checkpoint) throws InterruptedException {
    if (!jobs.get(0).hasEnded()) {
      throw new CliException(
          ExitCode.FAILED,
          ids(jobs) + " has not ended; only the checkpoints of an ended job can be deleted");
    }
    String which = all ? "all checkpoints" : "checkpoint " + checkpoint;
    confirmation.require(spec, "Delete " + which + " of " + ids(jobs) + ", for good?");
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    List<String> lines = new ArrayList<>();
    try {
      for (JobInfo job : jobs) {
        long deleted =
            admin
                .ask(
                    client ->
                        all
                            ? client.job(job.id()).deleteCheckpoints(force)
                            : client.job(job.id()).deleteCheckpoint(checkpoint, force))
                .deleted();
        answer.withArray("jobs").addObject().put("jobId", job.id()).put("deleted", deleted);
        lines.add("deleted " + Words.count(deleted, "checkpoint") + " of job-" + job.id());
      }
    } finally {
      if (!lines.isEmpty()) {
        admin.show(spec, answer, same -> lines);
      }
    }
    return ExitCode.OK;
  }

  private int deleteDirectory(CheckpointPlace place) throws InterruptedException {
    if (all != place.isNewest()) {
      throw new CliException(
          ExitCode.USAGE, "give the directory of a savepoint, or that of a job with --all");
    }
    try (BlobStore store = BlobStores.open(place.root(), hadoop)) {
      UnlistedFiles files = new UnlistedFiles(store, place, admin);
      files.check(force);
      String what = (all ? "all checkpoints in " : "") + typed;
      confirmation.require(spec, "Delete " + what + ", for good?");
      files.check(force); // A job may have started from these files during the question.
      files.delete();
      ObjectNode answer = JsonNodeFactory.instance.objectNode().put("deleted", typed);
      admin.show(spec, answer, same -> List.of("deleted " + what));
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, e.getMessage() + ", in " + place.root(), e);
    }
  }
}

package io.cairn.cli.client;

import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.SavepointInfo;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint as the user names it. Every command about a checkpoint accepts {@code JOB ID} and
 * {@code JOB/ID}, and a savepoint's name in place of the id.
 *
 * @param job the job's name or id
 * @param checkpoint a checkpoint's id or a savepoint's name; null if the user named only the job
 */
public record CheckpointName(String job, @Nullable String checkpoint) {
  /** The pattern of a checkpoint's id or a savepoint's name. */
  public static final String ID_OR_NAME = "[a-z0-9][a-z0-9-]{0,83}";

  /** The help text of the first argument. */
  public static final String JOB_HELP = "The job's name or id. JOB/ID may be given as one word.";

  private static final String ID = "[0-9]{1,18}";

  /**
   * Parses the one or two arguments that the user typed.
   *
   * @throws CliException if the checkpoint is named twice, or its name is malformed
   */
  public static CheckpointName parse(String first, @Nullable String second) {
    int slash = first.indexOf('/');
    if (slash >= 0 && second != null) {
      throw new CliException(
          ExitCode.USAGE, "give either JOB ID or JOB/ID, but not '" + first + " " + second + "'");
    }
    String checkpoint = slash < 0 ? second : first.substring(slash + 1);
    if (checkpoint != null && !checkpoint.matches(ID_OR_NAME)) {
      throw new CliException(
          ExitCode.USAGE,
          "'" + checkpoint + "' is neither a checkpoint's id nor a savepoint's name");
    }
    return new CheckpointName(slash < 0 ? first : first.substring(0, slash), checkpoint);
  }

  /**
   * Returns the same checkpoint under the id of its job, if it is a savepoint of an earlier job
   * with the name that the user typed. Otherwise it returns this name.
   */
  public CheckpointName located(AdminOptions admin) throws InterruptedException {
    String savepoint = checkpoint;
    if (savepoint == null || savepoint.matches(ID)) {
      return this;
    }
    long owner = admin.askJob(job, client -> ownerOf(client, savepoint));
    return owner == 0 || owner == admin.askJob(job, JobClient::info).id()
        ? this
        : new CheckpointName("id:" + owner, savepoint);
  }

  /** Returns the job that has the savepoint, or 0 if the cluster does not list one. */
  private static long ownerOf(JobClient job, String savepoint) throws InterruptedException {
    try {
      return job.savepoint(savepoint).map(SavepointInfo::jobId).orElse(0L);
    } catch (AdminException e) {
      if (e.isNotFound()) { // The caller's own request reports a job that does not exist.
        return 0;
      }
      throw e;
    }
  }

  /**
   * Returns the checkpoint's id, or nothing if the user named only the job. The cluster is asked
   * only for the id of a savepoint.
   *
   * @throws CliException if the job has no savepoint of that name
   */
  public OptionalLong id(AdminOptions admin) throws InterruptedException {
    if (checkpoint == null) {
      return OptionalLong.empty();
    }
    if (checkpoint.matches(ID)) {
      return OptionalLong.of(Long.parseLong(checkpoint));
    }
    for (SavepointInfo savepoint : admin.askJob(job, JobClient::savepoints)) {
      if (savepoint.name().equals(checkpoint)) {
        return OptionalLong.of(savepoint.checkpointId());
      }
    }
    throw new CliException(
        ExitCode.FAILED,
        "%s has no savepoint '%s'; 'cairn savepoint list %s' shows those that it has"
            .formatted(job, checkpoint, job));
  }
}

package io.cairn.cli.changes;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.JobInfo;
import io.cairn.api.JobDefinitionException;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.wanted.FileSinkWarning;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Submits a job on behalf of a command, and tells the user whether the job runs. Every command that
 * starts a job from a jar ends with {@link #run}, so that they all print the same lines.
 */
public final class JobLaunch {
  private final AdminOptions admin;
  private final CommandSpec spec;

  /** Creates a launch that uses the command's connection options and output streams. */
  public JobLaunch(AdminOptions admin, CommandSpec spec) {
    this.admin = admin;
    this.spec = spec;
  }

  /**
   * Uploads the job's code, submits the job and prints the result.
   *
   * @param wait whether to watch the job until it runs, waits for slots, or fails
   * @return the command's exit code
   * @throws CliException if the job cannot be defined, is refused, or fails at its start
   */
  public int run(JobSubmission submission, boolean wait) throws InterruptedException {
    JobInfo job = submit(submission);
    if (wait) {
      follow(submission, job);
    }
    return ExitCode.OK;
  }

  /** Submits the job without waiting for its start, and returns it. */
  public JobInfo submit(JobSubmission submission) throws InterruptedException {
    Accepted.Job answer = admin.ask(client -> send(client, submission));
    AdminOptions.warn(spec, answer.warnings());
    AdminOptions.warn(
        spec,
        FileSinkWarning.of(
            submission.jar(), submission.entryClass(), submission.policy().settings()));
    String id = "job-" + answer.jobId();
    JobInfo job = admin.ask(client -> client.job(answer.jobId()).info());
    admin.show(spec, answer, a -> List.of(id + " " + submission.name() + " submitted" + from(job)));
    if (!submission.arguments().containsKey("parallelism")) {
      noteChangedParallelism(job);
    }
    return job;
  }

  /** Watches the start of the job that {@link #submit} returned. */
  public void follow(JobSubmission submission, JobInfo job) throws InterruptedException {
    // The agents may have to download the libraries first, which takes as long as a restore.
    boolean slow = job.origin() != null || !submission.libraries().isEmpty();

    JobStart.follow(admin, spec, job.id(), slow ? JobStart.LONGEST_RESTORE : JobStart.PATIENCE);
  }

  /**
   * Prints a note to standard error if the new job continues an earlier job with a different
   * parallelism. This happens, for example, if the earlier job was rescaled.
   */
  private void noteChangedParallelism(JobInfo job) throws InterruptedException {
    JobInfo.Origin origin = job.origin();
    if (origin == null || origin.store() != null) {
      return;
    }
    try {
      JobInfo earlier = admin.client().job(origin.jobId()).info();
      ParallelismChange.between(earlier, job).ifPresent(spec.commandLine().getErr()::println);
    } catch (AdminException forgotten) {
      // The job has been submitted, so the command must not fail just because the note cannot be
      // printed.
    }
  }

  private static String from(JobInfo job) {
    JobInfo.Origin origin = job.origin();
    return origin == null
        ? ""
        : "; continues from checkpoint " + origin.checkpointId() + " of job-" + origin.jobId();
  }

  private Accepted.Job send(AdminClient client, JobSubmission submission)
      throws InterruptedException {
    try {
      return submission.submit(client, () -> admin.awaitLeader(spec));
    } catch (JobDefinitionException | IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }
}

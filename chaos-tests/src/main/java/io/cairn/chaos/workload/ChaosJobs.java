package io.cairn.chaos.workload;

import io.cairn.api.Job;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Submits the jobs of a chaos run with the settings that the harness relies on. */
public final class ChaosJobs {
  /**
   * How long recovery may take after a fault is healed. An overloaded machine needs most of this
   * time.
   */
  public static final Duration BOUND = Duration.ofSeconds(150);

  /**
   * How many checkpoints a job retains. The number is high enough that a checkpoint is not deleted
   * while the harness is still reading it back from the store.
   */
  private static final int RETAINED = 8;

  private static final int RESTART_DELAY_MILLIS = 200;
  private static final long TIMEOUT_MILLIS = 180_000;

  private ChaosJobs() {}

  /** Submits a job and waits until it runs. This works even while coordinators are being killed. */
  static JobHandle submit(
      WorkloadContext context,
      Class<? extends Job> code,
      String name,
      Map<String, String> arguments,
      long interval)
      throws IOException {
    Path scratch = Files.createDirectories(context.directory().resolve("jar-" + name));
    return submit(context, JobJar.of(code, scratch), code, name, arguments, interval);
  }

  /** Submits a job from a jar that also contains its libraries, and waits until it runs. */
  static JobHandle submit(
      WorkloadContext context,
      Path jar,
      Class<? extends Job> code,
      String name,
      Map<String, String> arguments,
      long interval) {
    var policy =
        context.defaultSettings()
            ? JobSubmission.Policy.every(interval)
            : new JobSubmission.Policy(interval, TIMEOUT_MILLIS, RETAINED, RESTART_DELAY_MILLIS);
    JobHandle job =
        JobHandle.submit(
                context.cluster(), new JobSubmission(jar, code.getName(), name, arguments, policy))
            .within(BOUND);
    awaitRunningOrEnded(job);
    if (context.standbyCopies() > 0) {
      job.set("standbyCopies", context.standbyCopies());
    }
    return job;
  }

  /** Makes every later checkpoint of a job unaligned, so that it may contain in-flight records. */
  static void useUnalignedCheckpoints(JobHandle job) {
    job.set("alignmentTimeoutMillis", 0);
  }

  /** Waits until a job runs. A job with bounded input may also have ended. */
  public static void awaitRunningOrEnded(JobHandle job) {
    job.await("it runs", now -> now.state().equals("RUNNING") || now.hasEnded());
  }

  /** Waits until a checkpoint with a higher id has completed, or until the job has finished. */
  public static void awaitCompletedAbove(JobHandle job, long checkpoint) {
    job.await(
        "a checkpoint above " + checkpoint + " completes",
        now -> now.lastCompleted() > checkpoint || now.state().equals("FINISHED"));
  }
}

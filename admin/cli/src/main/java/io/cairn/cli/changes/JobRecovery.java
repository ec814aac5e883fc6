package io.cairn.cli.changes;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Waits until a job that was restored from another store depends on that store no more. Its file is
 * applied only then, so that new code always has a checkpoint of this cluster to go back to.
 */
final class JobRecovery {
  private static final long POLL_MILLIS = 500;

  private JobRecovery() {}

  /**
   * Requests the job's first checkpoint as soon as the job runs, and waits for it.
   *
   * @throws CliException if the job fails for good, or has no checkpoint within the timeout
   */
  static void awaitCheckpoint(
      AdminClient client, long id, Duration timeout, Consumer<String> progress)
      throws InterruptedException {
    JobClient job = client.job(id);
    long deadline = System.nanoTime() + timeout.toNanos();
    long requestedIn = 0;
    String shown = "";
    for (JobInfo now = job.info(); dependsOnOldStore(now); now = job.info()) {
      String state = "it is " + now.state() + (now.waitsFor() == null ? "" : ": " + now.waitsFor());
      if (now.hasEnded() || now.state().equals("HELD") || System.nanoTime() - deadline > 0) {
        throw new CliException(
            ExitCode.FAILED,
            "it was restored, but has no checkpoint yet, so keep the old store; "
                + state
                + (now.reason().isEmpty() ? "" : "; " + now.reason()));
      }
      if (!state.equals(shown)) {
        shown = state;
        progress.accept(now.name() + ": waiting for its first checkpoint; " + state);
      }
      if (now.state().equals("RUNNING") && now.running().isEmpty() && requestedIn < now.attempt()) {
        requestedIn = request(job) ? now.attempt() : requestedIn;
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Returns whether the job was restored from another store, and has no checkpoint of its own. */
  private static boolean dependsOnOldStore(JobInfo job) {
    JobInfo.Origin origin = job.origin();
    return origin != null
        && origin.store() != null
        && job.lastCompleted() <= origin.checkpointId()
        && !job.state().equals("FINISHED");
  }

  private static boolean request(JobClient job) throws InterruptedException {
    try {
      var unused = job.triggerCheckpoint();
      return true;
    } catch (AdminException e) {
      if (!e.isRefusal()) {
        throw e;
      }
      return false; // A periodic checkpoint or a restart has come first.
    }
  }
}

package io.cairn.cli.admin;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MoveInfo;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Waits until a job's upgrade, rescale or stop has ended. The cluster carries them through by
 * itself, so it does not matter to them whether anybody waits.
 *
 * @param timeoutSeconds how long to wait without progress
 * @param progress receives a line when the change enters another step
 */
record ChangeWatch(AdminClient client, int timeoutSeconds, Consumer<String> progress) {
  private static final long POLL_MILLIS = 100;

  /** Returns whether the job is being upgraded or rescaled, or is about to end. */
  static boolean isChanging(JobInfo job) {
    return isUpgrading(job) || job.rescale() != null || job.aboutToEnd();
  }

  static boolean isUpgrading(JobInfo job) {
    return job.upgrade() != null && job.upgrade().inProgress();
  }

  /** Waits until no upgrade, rescale or stop is in progress, and returns the job. */
  JobInfo settled(long id) throws InterruptedException {
    return until(id, job -> !isChanging(job));
  }

  /** Waits until an upgrade has ended, or a later one has begun, and returns the job. */
  JobInfo upgraded(long id, long upgrade) throws InterruptedException {
    return until(
        id, job -> job.upgrade() == null || job.upgrade().id() != upgrade || !isUpgrading(job));
  }

  /** Waits until the job meets a condition, and returns it. */
  JobInfo until(long id, Predicate<JobInfo> done) throws InterruptedException {
    CopyWatch copying = new CopyWatch(timeoutSeconds, System::nanoTime, progress);
    String shown = "";
    while (true) {
      JobInfo job = client.job(id).info();
      if (done.test(job)) {
        return job;
      }
      String step = step(job);
      if (!step.equals(shown)) {
        shown = step;
        progress.accept(step);
        copying = new CopyWatch(timeoutSeconds, System::nanoTime, progress);
      }
      MoveInfo move = job.move();
      if (copying.isOverdue(move == null ? 0 : move.missingBytes())) {
        throw new CliException(
            ExitCode.FAILED,
            "no progress for %d s (%s); the cluster goes on, see 'cairn job show %s'"
                .formatted(timeoutSeconds, step, job.name()));
      }
      if (move != null && move.missingBytes() > 0) {
        copying.show(CopyLines.move(move));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static String step(JobInfo job) {
    if (job.aboutToEnd() && !isUpgrading(job)) {
      return "the job is stopping; waiting for its end";
    }
    if (job.upgrade() == null) {
      return "rescaling";
    }
    String upgrade = "upgrade " + job.upgrade().id() + ": ";
    return switch (job.upgrade().status()) {
      case "PREPARING" -> upgrade + "agents fetch the new version; the old one keeps running";
      case "CUTTING" -> upgrade + "the old version takes its last checkpoint";
      case "STARTING" -> upgrade + UpgradeLines.starting(job.upgrade());
      default -> "rescaling";
    };
  }
}

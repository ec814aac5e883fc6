package io.cairn.cli.changes;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MoveInfo;
import io.cairn.admin.answer.OperationInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.inspection.CopyLines;
import io.cairn.cli.inspection.UpgradeLines;
import io.cairn.process.ExitCode;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a job's upgrade, rescale, move or stop has ended. The cluster carries them through by
 * itself, so it does not matter to them whether anybody waits.
 *
 * @param timeoutSeconds how long to wait without progress
 * @param progress receives a line when the change enters another step
 */
public record ChangeWatch(AdminClient client, int timeoutSeconds, Consumer<String> progress) {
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

  /**
   * Waits until an upgrade has switched to its new version, or has ended. Returns what blocks it
   * instead, once that has lasted too long. A job in a restart loop is blocked only now and then,
   * so the times are summed up.
   *
   * @param work how long the upgrade may wait for unfinished work
   * @param cut how long its cut may take, if that has a limit
   */
  Optional<String> blocked(long id, long upgrade, Duration work, Optional<Duration> cut)
      throws InterruptedException {
    AtomicLong waited = new AtomicLong();
    AtomicLong cutting = new AtomicLong();
    JobInfo job =
        until(
            id,
            seen -> {
              JobInfo.Upgrade now = beforeSwitch(seen, upgrade);
              if (now == null) {
                return true;
              }
              return (now.waitsFor() != null && waited.addAndGet(POLL_MILLIS) > work.toMillis())
                  || (now.status().equals("CUTTING")
                      && cut.isPresent()
                      && cutting.addAndGet(POLL_MILLIS) > cut.get().toMillis());
            });
    return Optional.ofNullable(beforeSwitch(job, upgrade))
        .map(
            now ->
                Objects.requireNonNullElse(
                    now.waitsFor(), "the present version is too slow to finish its records"));
  }

  private static JobInfo.@Nullable Upgrade beforeSwitch(JobInfo job, long id) {
    JobInfo.Upgrade now = job.upgrade();
    return now != null && now.id() == id && now.inProgress() && !now.status().equals("STARTING")
        ? now
        : null;
  }

  /** A condition on a job, which may ask the cluster for more. */
  interface Condition {
    boolean holds(JobInfo job) throws InterruptedException;
  }

  /** Waits for a condition without any output, and returns the job even if the time has run out. */
  JobInfo atMost(long id, Duration limit, Condition done) throws InterruptedException {
    for (long waited = 0; ; waited += POLL_MILLIS) {
      JobInfo job = client.job(id).info();
      if (waited >= limit.toMillis() || done.holds(job)) {
        return job;
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Waits until the job meets a condition, and returns it. */
  JobInfo until(long id, Condition done) throws InterruptedException {
    return until(id, done, ChangeWatch::step);
  }

  /** Waits for the outcome of a rescale, and returns why it has failed, if it has. */
  Optional<String> rescaled(JobInfo before, long operation) throws InterruptedException {
    if (operation != 0) {
      until(before.id(), job -> !client.operations().get(operation).pending(), job -> "");
      return Optional.of(client.operations().get(operation))
          .filter(ended -> !ended.succeeded())
          .map(OperationInfo::reason);
    }
    // Below format level 16, only a new reason shows that a rescale was given up.
    JobInfo after = until(before.id(), job -> job.rescale() == null, job -> "");
    return Optional.of(after.reason())
        .filter(
            any ->
                after.parallelism().equals(before.parallelism())
                    && after.reasonAt() != before.reasonAt());
  }

  /**
   * Returns a moved job once it has left its agents, and runs, fails, waits for slots or has ended.
   */
  public JobInfo moved(long id) throws InterruptedException {
    until(id, job -> !isMoving(id), job -> "");
    return until(
        id,
        job ->
            job.state().equals("RUNNING")
                || job.hasEnded()
                || job.waitsFor() != null
                || job.failing() != null,
        job -> "");
  }

  private boolean isMoving(long id) throws InterruptedException {
    return client.pools().stream()
        .flatMap(pool -> pool.jobs().stream())
        .anyMatch(job -> job.id() == id && job.moving());
  }

  private JobInfo until(long id, Condition done, Function<JobInfo, String> steps)
      throws InterruptedException {
    CopyWatch copying = new CopyWatch(timeoutSeconds, System::nanoTime, progress);
    String shown = "";
    while (true) {
      JobInfo job = client.job(id).info();
      if (done.holds(job)) {
        return job;
      }
      String step = steps.apply(job);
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
                .formatted(
                    timeoutSeconds, step.isEmpty() ? "it is " + job.state() : step, job.name()));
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
      case "PREPARING" -> upgrade + UpgradeLines.preparing(job.upgrade());
      case "CUTTING" -> upgrade + UpgradeLines.cutting(job.upgrade());
      case "STARTING" -> upgrade + UpgradeLines.starting(job.upgrade());
      default -> "rescaling";
    };
  }
}

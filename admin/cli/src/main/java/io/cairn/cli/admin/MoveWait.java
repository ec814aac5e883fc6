package io.cairn.cli.admin;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MoveInfo;
import io.cairn.cli.CliException;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.ExitCode;
import java.util.function.Consumer;

/**
 * Waits for a job that has been told to move. The cluster completes the move even if nobody waits.
 *
 * @param seconds how long the move may make no progress
 * @param notes receives lines about the state that is being copied
 */
public record MoveWait(AdminClient client, int seconds, Consumer<String> notes) {
  private static final long POLL_MILLIS = 100;

  /**
   * Returns the job once it has left its old agents, and runs, fails, waits for slots or has ended.
   *
   * @throws CliException if the move makes no progress for too long
   */
  public JobInfo await(long id) throws InterruptedException {
    CopyWatch watch = new CopyWatch(seconds, System::nanoTime, notes);
    while (true) {
      boolean moving =
          client.pools().stream()
              .flatMap(pool -> pool.jobs().stream())
              .anyMatch(job -> job.id() == id && job.moving());
      JobInfo job = client.job(id).info();
      if (!moving && isSettled(job)) {
        return job;
      }
      MoveInfo move = job.move();
      if (watch.isOverdue(move == null ? 0 : move.missingBytes())) {
        throw new CliException(
            ExitCode.FAILED,
            ("the move of %s has made no progress for %d s; the cluster goes on,"
                    + " see 'cairn job show %1$s'")
                .formatted(job.name(), seconds));
      }
      if (move != null && move.missingBytes() > 0) {
        watch.show(CopyLines.move(move));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static boolean isSettled(JobInfo job) {
    return job.state().equals("RUNNING")
        || job.hasEnded()
        || job.waitsFor() != null
        || job.failing() != null;
  }

  /** Says where a job is after its move. */
  static String outcome(JobInfo job) {
    String why =
        job.waitsFor() != null ? job.waitsFor() : job.state().equals("RUNNING") ? "" : job.reason();
    return job.name()
        + " is "
        + job.state()
        + " in the pool "
        + Pools.checked(job.pool())
        + (why.isEmpty() ? "" : ": " + why);
  }
}

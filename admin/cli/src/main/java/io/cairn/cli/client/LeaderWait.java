package io.cairn.cli.client;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Lets a submission wait for an election. A deployment often starts the coordinators and submits at
 * once, and scripts that were written for Flink's client rely on such a wait. An address at which
 * nobody answers is still reported at once, because it is more likely to be a mistake.
 */
final class LeaderWait {
  /** Flink's client repeats a request for about this long. */
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final long POLL_MILLIS = 250;

  private LeaderWait() {}

  /**
   * Returns when the cluster has a leader. It also returns if the question is refused, because the
   * submission then reports its own refusal.
   *
   * @param progress is told once that the command waits
   * @throws AdminException if nobody answers, or if there is no leader within the patience
   */
  static void run(AdminClient client, Duration patience, Consumer<String> progress)
      throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    requireAnswer(client);
    for (boolean first = true; ; first = false) {
      try {
        var unused = client.cluster();
        return;
      } catch (AdminException e) {
        if (e.isRefusal()) {
          return;
        }
        if (System.nanoTime() - deadline >= 0) {
          throw new AdminException(
              "gave up after " + patience.toSeconds() + " s: " + e.getMessage(),
              e.status(),
              e.code());
        }
        if (first) {
          progress.accept(
              "waiting up to "
                  + patience.toSeconds()
                  + " s for the coordinators to elect a leader");
        }
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Asks a question that a coordinator answers at once, even without a leader. */
  private static void requireAnswer(AdminClient client) throws InterruptedException {
    try {
      var unused = client.stale().cluster();
    } catch (AdminException e) {
      if (!e.isRefusal() && !e.isUnavailable()) {
        throw e;
      }
    }
  }
}

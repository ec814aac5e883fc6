package io.cairn.cli.client;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.ClusterInfo;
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

  /** The format level usually rises within a second, but a cluster may be held below on purpose. */
  private static final Duration GRACE = Duration.ofSeconds(5);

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
        awaitFormatLevel(client, client.cluster());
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

  /**
   * A new cluster begins one format level low, where its first jobs would lack the newest
   * safeguards. Its leader raises the level when it has heard from all coordinators.
   */
  private static void awaitFormatLevel(AdminClient client, ClusterInfo first)
      throws InterruptedException {
    long deadline = System.nanoTime() + GRACE.toNanos();
    ClusterInfo cluster = first;
    while (cluster.formatLevel() < cluster.newestFormatLevel()
        && client.jobs().isEmpty()
        && System.nanoTime() - deadline < 0) {
      Thread.sleep(POLL_MILLIS);
      cluster = client.cluster();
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

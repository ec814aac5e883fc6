package io.cairn.cli.client;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.protocol.FormatLevel;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Waits until a cluster that is being installed or upgraded can take jobs, and says what it waits
 * for.
 *
 * @param required the number of registered agents without which the wait fails
 * @param expected the number of agents that are worth a short wait, so that the first agent does
 *     not get all jobs. Lost agents count towards it, because they may not come back soon.
 * @param formatLevel the format level that the jobs need
 */
public record ClusterWait(int required, int expected, int formatLevel) {
  /** How long the expected agents are awaited. Agents that start together need a few seconds. */
  private static final Duration GRACE = Duration.ofSeconds(60);

  private static final long POLL_MILLIS = 500;

  /**
   * Returns when the cluster is ready.
   *
   * @throws CliException if it is not ready within the timeout
   */
  public void run(AdminClient client, Duration timeout, Consumer<String> progress)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    long lackedAt = System.nanoTime();
    String shown = "";
    while (true) {
      String lack;
      String late = "";
      try {
        ClusterInfo cluster = client.cluster();
        lack = lack(cluster);
        late = late(cluster);
      } catch (AdminException e) {
        if (e.isRefusal()) {
          throw e;
        }
        lack = String.valueOf(e.getMessage());
      }
      long now = System.nanoTime();
      boolean over = now - deadline > 0;
      if (!lack.isEmpty() && over) {
        throw new CliException(
            ExitCode.FAILED,
            "the cluster is not ready after " + timeout.toSeconds() + " s: " + lack);
      } else if (!lack.isEmpty()) {
        lackedAt = now;
      } else if (late.isEmpty()) {
        return;
      } else if (over || now - lackedAt > GRACE.toNanos()) {
        progress.accept("going on, although only " + late);
        return;
      }
      String waiting = "waiting for the cluster: " + (lack.isEmpty() ? late : lack);
      if (!waiting.equals(shown)) {
        shown = waiting;
        progress.accept(waiting);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Returns what the cluster must still get, or an empty text. */
  private String lack(ClusterInfo cluster) {
    long registered = count(cluster, "REGISTERED");
    if (registered < required) {
      return registered + " of " + Math.max(required, expected) + " agents are registered";
    }
    if (cluster.newestFormatLevel() < FormatLevel.NEWEST) {
      return "coordinator " + cluster.id() + " still runs an older release";
    }
    if (cluster.formatLevel() < formatLevel) {
      return "its format level is %d, and the jobs need %d; it rises when all coordinators are up,"
              .formatted(cluster.formatLevel(), formatLevel)
          + " all processes run this release, and no formatLevel holds it";
    }
    return "";
  }

  /** Says that expected agents are still missing, or returns an empty text. */
  private String late(ClusterInfo cluster) {
    long registered = count(cluster, "REGISTERED");
    return registered + count(cluster, "LOST") < expected
        ? registered + " of " + expected + " agents are registered"
        : "";
  }

  private static long count(ClusterInfo cluster, String state) {
    return cluster.agents().stream().filter(agent -> agent.state().equals(state)).count();
  }
}

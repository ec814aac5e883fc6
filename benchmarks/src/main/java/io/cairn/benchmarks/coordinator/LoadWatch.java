package io.cairn.benchmarks.coordinator;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Tracks which simulated agents have a session, that is, a connection to the leader. It also tracks
 * which completed checkpoints the agents have learned of. A benchmark can wait until the agents are
 * connected, or until a checkpoint is complete. This class is thread-safe.
 */
final class LoadWatch {
  private final Map<Long, Long> completed = new HashMap<>();
  private final Set<String> connected = new HashSet<>();

  /** The agents that have had a session with the leader of {@link #newestTerm}. */
  private final Set<String> inNewestTerm = new HashSet<>();

  private long newestTerm;
  private String broken = "";
  private final Map<String, Integer> reasons = new TreeMap<>();
  private int lost;

  synchronized void viewed(long job, long completedCheckpoint) {
    completed.merge(job, completedCheckpoint, Math::max);
    notifyAll();
  }

  synchronized void welcomed(String agent, long term) {
    if (term > newestTerm) {
      newestTerm = term;
      inNewestTerm.clear();
    }
    if (term == newestTerm) {
      inNewestTerm.add(agent);
    }
    connected.add(agent);
    notifyAll();
  }

  synchronized void lost(String agent, String reason) {
    connected.remove(agent);
    lost++;
    reasons.merge(reason.replaceAll("[0-9][0-9.:]*", "N"), 1, Integer::sum);
  }

  /** Returns how many sessions have been lost for each reason. */
  synchronized Map<String, Integer> reasons() {
    return new TreeMap<>(reasons);
  }

  synchronized void broken(String what) {
    broken = what;
    notifyAll();
  }

  /** Returns how many sessions have been lost so far. */
  synchronized int lostSessions() {
    return lost;
  }

  /** Waits until at least {@code count} agents have a session. */
  void awaitConnected(int count, long boundMillis) throws InterruptedException, TimeoutException {
    await(() -> connected.size() >= count, boundMillis, count + " agents with a session");
  }

  /** Waits until {@code count} agents have had a session with one leader of a later term. */
  void awaitTermAfter(long term, int count, long boundMillis)
      throws InterruptedException, TimeoutException {
    await(
        () -> newestTerm > term && inNewestTerm.size() >= count,
        boundMillis,
        count + " agents with a new leader");
  }

  /** Waits until an agent has learned that this checkpoint, or a newer one, is complete. */
  void awaitCompleted(long job, long checkpoint, long boundMillis)
      throws InterruptedException, TimeoutException {
    await(
        () -> completed.getOrDefault(job, 0L) >= checkpoint,
        boundMillis,
        "checkpoint " + checkpoint + " of job " + job + " COMPLETED");
  }

  private synchronized void await(BooleanSupplier done, long boundMillis, String what)
      throws InterruptedException, TimeoutException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(boundMillis);
    while (!done.getAsBoolean()) {
      long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      if (!broken.isEmpty() || left <= 0) {
        throw new TimeoutException(
            "timed out waiting for " + what + (broken.isEmpty() ? "" : ": " + broken));
      }
      wait(left);
    }
  }
}

package io.cairn.agent.runtime;

import io.cairn.api.bare.BareStatistics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The jobs whose code reads the leader's statistics about them. The agent asks for those in its
 * heartbeats, so other jobs cost nothing. This class is thread-safe.
 */
public final class WatchedJobs {
  /**
   * How long an interest and an answer last. The answer must outlast an election, but an agent that
   * is cut off must not go on reporting a job that has moved.
   */
  static final Duration LIFETIME = Duration.ofSeconds(30);

  private final LongSupplier nanoClock;
  private final Map<Long, Long> readNanos = new TreeMap<>();
  private Map<Long, BareStatistics> newest = Map.of();
  private long heardNanos;

  WatchedJobs(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  Supplier<Optional<BareStatistics>> statisticsOf(long jobId) {
    return () -> read(jobId);
  }

  private synchronized Optional<BareStatistics> read(long jobId) {
    readNanos.put(jobId, nanoClock.getAsLong());
    return isOld(heardNanos) ? Optional.empty() : Optional.ofNullable(newest.get(jobId));
  }

  /** Returns the jobs whose statistics have been read recently. */
  public synchronized List<Long> ids() {
    readNanos.values().removeIf(this::isOld);
    return List.copyOf(readNanos.keySet());
  }

  /** Replaces all statistics by the leader's answer. */
  public synchronized void heard(Map<Long, BareStatistics> answer) {
    newest = Map.copyOf(answer);
    heardNanos = nanoClock.getAsLong();
  }

  private boolean isOld(long nanos) {
    return nanoClock.getAsLong() - nanos > LIFETIME.toNanos();
  }
}

package io.cairn.connect;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks an outage of a source connector, which is a series of transient failures. It pauses
 * between retries, and remembers the last failure so that an alarm can show it. Only one thread may
 * report failures and successes. Any thread may call {@link #trouble}.
 */
final class Outage {
  private static final Logger log = LoggerFactory.getLogger(Outage.class);

  /** The pause after the first failure. It doubles with each further failure. */
  private static final long FIRST_PAUSE_MILLIS = 10;

  private static final long LONGEST_PAUSE_MILLIS = 2_000;

  /**
   * An outage counts as over if a poll returns empty and no failure follows within this time. The
   * empty poll alone is not enough, because a restarted connector may return a few empty polls
   * before it fails again.
   */
  private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final String displayName;
  private final Failures failures;
  private final CountDownLatch stopping;
  private long pauseMillis = FIRST_PAUSE_MILLIS;
  private long nextLogAt;

  /** The time at which the first poll after the last failure returned. */
  private volatile long answeredAt;

  private volatile boolean answered;
  private volatile long since;
  private volatile @Nullable String lastError;

  /** Creates an instance whose pauses end early once {@code stopping} is counted down. */
  Outage(String displayName, Failures failures, CountDownLatch stopping) {
    this.displayName = displayName;
    this.failures = failures;
    this.stopping = stopping;
  }

  /** Notes a failure, and pauses before the next attempt. */
  void failed(Throwable thrown) throws InterruptedException {
    long now = System.nanoTime();
    if (!isOn()) {
      since = now;
      pauseMillis = FIRST_PAUSE_MILLIS;
      nextLogAt = now + CALM_NANOS;
    }
    answered = false;
    lastError = failures.describe(thrown);
    if (now - nextLogAt >= 0) {
      nextLogAt = now + LOG_INTERVAL_NANOS;
      log.warn("{} cannot read now; trying again: {}", displayName, lastError);
    }
    boolean unused = stopping.await(pauseMillis, TimeUnit.MILLISECONDS);
    pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, pauseMillis * 2);
  }

  /** Notes an empty poll. The outage ends only if no failure follows soon. */
  void answered() {
    if (!answered) {
      answeredAt = System.nanoTime();
      answered = true;
    }
  }

  /** Notes that the connector works. */
  void end() {
    lastError = null;
  }

  boolean isOn() {
    return lastError != null && (!answered || System.nanoTime() - answeredAt < CALM_NANOS);
  }

  /**
   * Returns for how long and why the connector has been unable to read, or nothing if it can read.
   */
  Optional<String> trouble() {
    String error = lastError;
    if (error == null || !isOn()) {
      return Optional.empty();
    }
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - since);
    return Optional.of(
        "%s has not been able to read for %d s: %s".formatted(displayName, seconds, error));
  }
}

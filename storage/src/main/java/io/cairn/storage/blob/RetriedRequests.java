package io.cairn.storage.blob;

import java.time.Duration;
import java.util.Optional;

/**
 * Remembers why this process has just had to repeat a request to an object store. The client
 * retries a request for a minute, so its caller sees only that the store is slow. This class is
 * thread-safe.
 */
final class RetriedRequests {
  /** This is longer than the longest pause between two retries. See {@link S3Clients#PAUSES}. */
  private static final Duration REMEMBERED = Duration.ofSeconds(10);

  /** An earlier attempt may fail merely because the store has closed an idle connection. */
  private static final int FIRST_ATTEMPT_OF_OUTAGE = 4;

  private static volatile long throttledUntilNanos = System.nanoTime();
  private static volatile long unavailableUntilNanos = System.nanoTime();

  private RetriedRequests() {}

  /** Takes note of the HTTP status of an answer. */
  static void answered(int status) {
    if (StoreTrouble.ofAnswer(status, "").equals(Optional.of(StoreTrouble.THROTTLED))) {
      throttledUntilNanos = System.nanoTime() + REMEMBERED.toNanos();
    }
  }

  /** Takes note that a request needs this attempt, counted from 1. */
  static void retried(int attempt) {
    if (attempt >= FIRST_ATTEMPT_OF_OUTAGE) {
      unavailableUntilNanos = System.nanoTime() + REMEMBERED.toNanos();
    }
  }

  static Optional<StoreTrouble> recentTrouble() {
    long now = System.nanoTime();
    if (now - throttledUntilNanos < 0) {
      return Optional.of(StoreTrouble.THROTTLED);
    }
    return Optional.of(StoreTrouble.UNAVAILABLE).filter(any -> now - unavailableUntilNanos < 0);
  }
}

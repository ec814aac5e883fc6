package io.cairn.storage.blob;

import java.time.Duration;

/**
 * Remembers whether an object store has just throttled a request of this process. The client
 * retries such a request for a minute, so its caller sees only that the store is slow. This class
 * is thread-safe.
 */
final class Throttling {

  /** This is longer than the longest pause between two retries. See {@link S3Clients#PAUSES}. */
  private static final Duration REMEMBERED = Duration.ofSeconds(10);

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SLOW_DOWN = 503;

  private static volatile long untilNanos = System.nanoTime();

  private Throttling() {}

  /** Returns whether an HTTP status asks the client to send fewer requests. */
  static boolean isStatus(int status) {
    return status == SLOW_DOWN || status == TOO_MANY_REQUESTS;
  }

  /** Takes note of the HTTP status of an answer. */
  static void answered(int status) {
    if (isStatus(status)) {
      untilNanos = System.nanoTime() + REMEMBERED.toNanos();
    }
  }

  static boolean isRecent() {
    return System.nanoTime() - untilNanos < 0;
  }
}

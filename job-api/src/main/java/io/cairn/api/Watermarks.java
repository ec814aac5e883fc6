package io.cairn.api;

import java.time.Duration;

/**
 * How a source's watermark advances; given to {@link
 * Stream#withWatermarks(java.util.function.Function, Watermarks)}. Immutable: each method returns a
 * copy with one setting changed.
 *
 * <pre>{@code
 * clicks.withWatermarks(Click::at, Watermarks.boundedOutOfOrderness(ofSeconds(2)).waitWhenIdle())
 * }</pre>
 */
public final class Watermarks {
  /** The job argument that, set to {@code allow}, says {@link #allowFutureTimestamps} of all. */
  public static final String FUTURE_ARGUMENT = "cairn.watermarks.future";

  /** The job argument that, set to {@code true}, sets back a watermark that is far ahead. */
  public static final String REWIND_ARGUMENT = "cairn.watermarks.rewind";

  /** Long enough for a producer's retries and a change of leader in Kafka. */
  private static final long DEFAULT_IDLE_TIMEOUT_MILLIS = 10_000;

  /** More than clocks drift, and less than the smallest mistake of a time zone. */
  private static final long DEFAULT_MAX_AHEAD_MILLIS = 300_000;

  /** Anything longer means "for ever", and can still be added to a timestamp. */
  private static final Duration LONGEST = Duration.ofMillis(1L << 60);

  private final long outOfOrdernessMillis;
  private final long idleTimeoutMillis;
  private final boolean waitsWhenIdle;
  private final long maxAheadMillis;
  private final boolean detectsFutureStreams;

  private Watermarks(
      long outOfOrdernessMillis,
      long idleTimeoutMillis,
      boolean waitsWhenIdle,
      long maxAheadMillis,
      boolean detectsFutureStreams) {
    this.outOfOrdernessMillis = outOfOrdernessMillis;
    this.idleTimeoutMillis = idleTimeoutMillis;
    this.waitsWhenIdle = waitsWhenIdle;
    this.maxAheadMillis = maxAheadMillis;
    this.detectsFutureStreams = detectsFutureStreams;
  }

  /**
   * The watermark of each split stays this far behind its newest record.
   *
   * @param allowedDelay how much older than the newest record of its split a record may be
   */
  public static Watermarks boundedOutOfOrderness(Duration allowedDelay) {
    return new Watermarks(
        millis("a lateness", allowedDelay, 0),
        DEFAULT_IDLE_TIMEOUT_MILLIS,
        false,
        DEFAULT_MAX_AHEAD_MILLIS,
        true);
  }

  /**
   * A split becomes idle when it has been read to its end and has had no record for this long. The
   * default is 10 seconds. An idle split does not hold the watermark back.
   */
  public Watermarks idleTimeout(Duration timeout) {
    return new Watermarks(
        outOfOrdernessMillis,
        millis("an idle timeout", timeout, 1),
        waitsWhenIdle,
        maxAheadMillis,
        detectsFutureStreams);
  }

  /**
   * When all input is idle, the watermark waits for the next record instead of following the clock.
   * A producer that was away can then catch up without its records being late, but the last windows
   * stay open until it does. All sources whose streams meet must make the same choice.
   */
  public Watermarks waitWhenIdle() {
    return new Watermarks(
        outOfOrdernessMillis, idleTimeoutMillis, true, maxAheadMillis, detectsFutureStreams);
  }

  /**
   * A timestamp that is further ahead of the agent's clock never moves the watermark. Without this
   * setting the limit is 5 minutes, and is lifted for a source whose records all lie beyond it.
   */
  public Watermarks maxAheadOfClock(Duration limit) {
    return withLimit(millis("a limit ahead of the clock", limit, 0));
  }

  /** Every timestamp moves the watermark: for jobs that replay or generate future dates. */
  public Watermarks allowFutureTimestamps() {
    return withLimit(Long.MAX_VALUE);
  }

  /** A copy with a limit that is never lifted. */
  Watermarks withLimit(long millis) {
    return new Watermarks(outOfOrdernessMillis, idleTimeoutMillis, waitsWhenIdle, millis, false);
  }

  public long outOfOrdernessMillis() {
    return outOfOrdernessMillis;
  }

  public long idleTimeoutMillis() {
    return idleTimeoutMillis;
  }

  public boolean waitsWhenIdle() {
    return waitsWhenIdle;
  }

  /** How far ahead of the clock a timestamp may be; {@link Long#MAX_VALUE}: any distance. */
  public long maxAheadMillis() {
    return maxAheadMillis;
  }

  /** Whether {@link #maxAheadMillis} is lifted for a source whose records all lie beyond it. */
  public boolean detectsFutureStreams() {
    return detectsFutureStreams;
  }

  private static long millis(String what, Duration duration, long leastMillis) {
    if (duration.compareTo(Duration.ofMillis(leastMillis)) < 0) {
      throw new JobDefinitionException(
          "timed: %s of %s is too short; give at least %d ms"
              .formatted(what, duration, leastMillis));
    }
    return (duration.compareTo(LONGEST) > 0 ? LONGEST : duration).toMillis();
  }
}

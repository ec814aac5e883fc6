package io.cairn.api;

import java.time.Duration;

/**
 * The settings for a source's watermark. Pass them to {@link
 * Stream#withWatermarks(java.util.function.Function, Watermarks)}. This class is immutable: each
 * method returns a copy with one setting changed.
 *
 * <pre>{@code
 * clicks.withWatermarks(
 *     Click::at, Watermarks.boundedOutOfOrderness(ofSeconds(2)).followClockWhenIdle())
 * }</pre>
 */
public final class Watermarks {
  /**
   * The name of a job argument. If the argument is set to {@code allow}, {@link
   * #allowFutureTimestamps} applies to all sources.
   */
  public static final String FUTURE_ARGUMENT = "cairn.watermarks.future";

  /**
   * The name of a job argument. If the argument is set to {@code true}, a restored watermark that
   * is far ahead of the wall clock is set back.
   */
  public static final String REWIND_ARGUMENT = "cairn.watermarks.rewind";

  /**
   * The default idle timeout is long enough to cover a Kafka producer's retries and a leader
   * change.
   */
  private static final long DEFAULT_IDLE_TIMEOUT_MILLIS = 10_000;

  /**
   * The default limit is larger than normal clock drift, but smaller than any error caused by a
   * wrong time zone.
   */
  private static final long DEFAULT_MAX_AHEAD_MILLIS = 300_000;

  /**
   * The cap on all durations. It effectively means "for ever", but can be added to a timestamp
   * without overflow.
   */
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
   * Returns settings that keep the watermark of each split a fixed time behind the split's newest
   * record.
   *
   * @param allowedDelay how far a record's timestamp may lag behind the newest timestamp in the
   *     same split
   */
  public static Watermarks boundedOutOfOrderness(Duration allowedDelay) {
    return new Watermarks(
        millis("an out-of-orderness", allowedDelay, 0),
        DEFAULT_IDLE_TIMEOUT_MILLIS,
        true,
        DEFAULT_MAX_AHEAD_MILLIS,
        true);
  }

  /**
   * Sets the idle timeout, which is 10 seconds by default. A split becomes idle when it has been
   * read to its end and has had no record for this long. An idle split does not hold the watermark
   * back.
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
   * Makes the watermark wait for the next record when all input is idle, which is the default. A
   * producer that was down can then catch up without its records being late. The last windows stay
   * open until new records arrive.
   */
  public Watermarks waitWhenIdle() {
    return new Watermarks(
        outOfOrdernessMillis, idleTimeoutMillis, true, maxAheadMillis, detectsFutureStreams);
  }

  /**
   * Makes the watermark advance with the clock when all input is idle, so that the last windows
   * close. The records of a producer that was down for longer than the idle timeout are then late.
   * All sources that feed the same operator must make the same choice.
   */
  public Watermarks followClockWhenIdle() {
    return new Watermarks(
        outOfOrdernessMillis, idleTimeoutMillis, false, maxAheadMillis, detectsFutureStreams);
  }

  /**
   * Sets how far a timestamp may be ahead of the wall clock and still move the watermark. Without
   * this call, the limit is 5 minutes, and it is lifted automatically if all records of the source
   * exceed it. A limit that is set with this method is never lifted.
   */
  public Watermarks maxAheadOfClock(Duration limit) {
    return withLimit(millis("a limit ahead of the clock", limit, 0));
  }

  /**
   * Lets every timestamp move the watermark. Use it for jobs that replay or generate future dates.
   */
  public Watermarks allowFutureTimestamps() {
    return withLimit(Long.MAX_VALUE);
  }

  /** Returns a copy with a limit for future timestamps that is never lifted. */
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

  /**
   * Returns how far ahead of the clock a timestamp may be, or {@link Long#MAX_VALUE} if there is no
   * limit.
   */
  public long maxAheadMillis() {
    return maxAheadMillis;
  }

  /**
   * Returns whether the limit {@link #maxAheadMillis} is lifted automatically if all records of a
   * source exceed it.
   */
  public boolean detectsFutureStreams() {
    return detectsFutureStreams;
  }

  private static long millis(String what, Duration duration, long leastMillis) {
    if (duration.compareTo(Duration.ofMillis(leastMillis)) < 0) {
      throw new JobDefinitionException(
          "withWatermarks: %s of %s is too short; give at least %d ms"
              .formatted(what, duration, leastMillis));
    }
    return (duration.compareTo(LONGEST) > 0 ? LONGEST : duration).toMillis();
  }
}

package io.cairn.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * How the records of a source tell when they happened: what {@link Stream#withWatermarks} was
 * given.
 *
 * @param millisOf milliseconds since 1970
 * @param watermarks how the source's watermark advances
 * @param futureRecordsTo where records go that are far ahead of the clock; empty: they are kept
 * @param rewinds whether a restored watermark that is far ahead of the clock is set back
 */
@Internal
public record EventTime<T>(
    ToLongFunction<? super T> millisOf,
    Watermarks watermarks,
    Optional<SideOutput<T>> futureRecordsTo,
    boolean rewinds) {

  /** With the default settings; a record may be {@code latenessMillis} older than the newest. */
  public EventTime(ToLongFunction<? super T> millisOf, long latenessMillis) {
    this(millisOf, Watermarks.boundedOutOfOrderness(Duration.ofMillis(latenessMillis)));
  }

  /** Keeps records that are far ahead of the clock, and rewinds nothing. */
  public EventTime(ToLongFunction<? super T> millisOf, Watermarks watermarks) {
    this(millisOf, watermarks, Optional.empty(), false);
  }

  /** So much older than the newest record of its split a record may be. */
  public long latenessMillis() {
    return watermarks.outOfOrdernessMillis();
  }
}

package io.cairn.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The event time settings of a source, as the job passed them to {@link Stream#withWatermarks}.
 *
 * @param millisOf gets the timestamp from a record, in milliseconds since 1970
 * @param watermarks how the source's watermark advances
 * @param futureRecordsTo the side output for records that are far ahead of the clock. If it is
 *     empty, they stay in the stream.
 * @param rewinds whether a restored watermark that is far ahead of the clock is set back
 */
@Internal
public record EventTime<T>(
    ToLongFunction<? super T> millisOf,
    Watermarks watermarks,
    Optional<SideOutput<T>> futureRecordsTo,
    boolean rewinds) {

  /** Makes the default settings for the given out-of-orderness. */
  public EventTime(ToLongFunction<? super T> millisOf, long latenessMillis) {
    this(millisOf, Watermarks.boundedOutOfOrderness(Duration.ofMillis(latenessMillis)));
  }

  /**
   * Makes settings that keep records far ahead of the clock in the stream, and that never rewind
   * the watermark.
   */
  public EventTime(ToLongFunction<? super T> millisOf, Watermarks watermarks) {
    this(millisOf, watermarks, Optional.empty(), false);
  }

  /** Returns how much older than the newest record of its split a record may be. */
  public long latenessMillis() {
    return watermarks.outOfOrdernessMillis();
  }
}

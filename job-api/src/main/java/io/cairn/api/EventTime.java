package io.cairn.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The event time settings of a source, as the job passed them to {@link Stream#withWatermarks}.
 *
 * @param millisOf gets the timestamp from a record, in milliseconds since 1970
 * @param watermarks how the source's watermark advances
 * @param futureRecordsTo the side output for records whose timestamps are far ahead of the wall
 *     clock. Without a side output, such records stay in the stream.
 * @param rewinds whether to set a restored watermark back if it is far ahead of the wall clock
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
   * Makes settings that have no side output for records with future timestamps, and that never
   * rewind the watermark.
   */
  public EventTime(ToLongFunction<? super T> millisOf, Watermarks watermarks) {
    this(millisOf, watermarks, Optional.empty(), false);
  }

  /**
   * Returns the allowed out-of-orderness: how far a record's timestamp may lag behind the newest
   * timestamp in the same split.
   */
  public long latenessMillis() {
    return watermarks.outOfOrdernessMillis();
  }
}

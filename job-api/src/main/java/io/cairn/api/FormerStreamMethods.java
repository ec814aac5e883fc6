package io.cairn.api;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Holds the deprecated names of the methods of {@link Stream}, which earlier releases offered. */
abstract class FormerStreamMethods<T> {
  abstract Stream<T> self();

  /**
   * The former name of {@link Stream#withWatermarks}.
   *
   * @deprecated use {@link Stream#withWatermarks}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timed(Function<? super T, Instant> at, Duration lateness) {
    return self().withWatermarks(at, lateness);
  }

  /**
   * The former name of {@link Stream#withWatermarks}.
   *
   * @deprecated use {@link Stream#withWatermarks}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timed(Function<? super T, Instant> at, Watermarks watermarks) {
    return self().withWatermarks(at, watermarks);
  }

  /**
   * The former name of {@link Stream#withTimestamps}.
   *
   * @deprecated use {@link Stream#withTimestamps}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timed(Function<? super T, Instant> at) {
    return self().withTimestamps(at);
  }

  /**
   * The former name of {@link Stream#withWatermarksMillis}.
   *
   * @deprecated use {@link Stream#withWatermarksMillis}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timedMillis(ToLongFunction<? super T> at, Duration lateness) {
    return self().withWatermarksMillis(at, lateness);
  }

  /**
   * The former name of {@link Stream#withWatermarksMillis}.
   *
   * @deprecated use {@link Stream#withWatermarksMillis}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timedMillis(ToLongFunction<? super T> at, Watermarks watermarks) {
    return self().withWatermarksMillis(at, watermarks);
  }

  /**
   * The former name of {@link Stream#withTimestampsMillis}.
   *
   * @deprecated use {@link Stream#withTimestampsMillis}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timedMillis(ToLongFunction<? super T> at) {
    return self().withTimestampsMillis(at);
  }
}

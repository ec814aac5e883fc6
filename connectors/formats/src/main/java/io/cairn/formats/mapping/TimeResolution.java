package io.cairn.formats.mapping;

import java.time.Instant;
import java.time.LocalTime;

/** The unit in which an Avro or Parquet column counts time since 1970 or since midnight. */
public enum TimeResolution {
  MILLIS(1_000),
  MICROS(1_000_000),
  NANOS(1_000_000_000);

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final long perSecond;
  private final long nanos;

  TimeResolution(long perSecond) {
    this.perSecond = perSecond;
    this.nanos = NANOS_PER_SECOND / perSecond;
  }

  public Instant instant(long count) {
    return Instant.ofEpochSecond(
        Math.floorDiv(count, perSecond), Math.floorMod(count, perSecond) * nanos);
  }

  public LocalTime time(long count) {
    return LocalTime.ofNanoOfDay(Math.multiplyExact(count, nanos));
  }

  /** Returns the number of units since 1970, rounded down. */
  public long of(Instant time) {
    return Math.addExact(
        Math.multiplyExact(time.getEpochSecond(), perSecond), time.getNano() / nanos);
  }

  public long of(LocalTime time) {
    return time.toNanoOfDay() / nanos;
  }
}

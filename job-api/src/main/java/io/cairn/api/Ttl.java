package io.cairn.api;

import java.time.Duration;

/**
 * The time to live (TTL) of keyed state: how long an entry stays visible after it was last written.
 * Pass it to {@link KeyedContext#value(String, Serializer, Ttl)} or {@link KeyedContext#map(String,
 * Serializer, Serializer, Ttl)}. A new version of a job may change the duration, which then applies
 * to the entries that have not expired. This class is immutable.
 */
public final class Ttl {
  private final long millis;
  private final boolean processingTime;

  private Ttl(long millis, boolean processingTime) {
    this.millis = millis;
    this.processingTime = processingTime;
  }

  /** Returns a TTL in event time: an entry expires when the watermark has advanced by this much. */
  public static Ttl of(Duration time) {
    if (time.toMillis() < 1) {
      throw new JobDefinitionException(
          "state that expires after " + time + " could never be read; give a TTL of 1 ms or more");
    }
    return new Ttl(time.toMillis(), false);
  }

  /** Returns the same TTL in processing time, which the clock of the agent measures. */
  public Ttl processingTime() {
    return new Ttl(millis, true);
  }

  long millis() {
    return millis;
  }

  boolean isEventTime() {
    return !processingTime;
  }
}

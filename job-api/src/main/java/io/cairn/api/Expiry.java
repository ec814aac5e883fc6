package io.cairn.api;

import java.time.Duration;

/**
 * The former name of {@link Ttl}.
 *
 * @deprecated use {@link Ttl}
 */
@Deprecated(since = "0.4.0")
public final class Expiry {
  private final Ttl ttl;

  private Expiry(Ttl ttl) {
    this.ttl = ttl;
  }

  /** The former name of {@link Ttl#of}. */
  public static Expiry after(Duration time) {
    return new Expiry(Ttl.of(time));
  }

  /** The former name of {@link Ttl#processingTime}. */
  public Expiry byClock() {
    return new Expiry(ttl.processingTime());
  }

  Ttl ttl() {
    return ttl;
  }
}

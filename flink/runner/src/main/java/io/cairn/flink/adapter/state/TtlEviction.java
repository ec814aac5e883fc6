package io.cairn.flink.adapter.state;

import java.io.IOException;
import org.apache.flink.api.common.state.State;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;
import org.apache.flink.runtime.state.ttl.TtlUtils;

/**
 * Evicts the objects of a state with a TTL once in each TTL. {@link TtlSweep} sees only rows, so an
 * expired value would otherwise stay for as long as the cache has room.
 *
 * <p>Live values are evicted too, because a map or a list may hold both kinds. Each of them was set
 * within the last TTL, so it is written no more often than it would be without a cache.
 */
final class TtlEviction {

  /** Writing an entry takes up to four microseconds, so a step takes up to about 16 ms. */
  private static final int STEP_POSITIONS = 4_096;

  /** A step also ends when it has freed this much heap, which is about 1 MiB in rows. */
  private static final int STEP_BYTES = 4 << 20;

  private final ObjectCache cache;
  private final State state;
  private final long ttlMillis;
  private final TtlTimeProvider clock;
  private long begunMillis;

  /** The number of the cache's positions that the current pass has yet to visit. */
  private int remaining;

  TtlEviction(ObjectCache cache, State state, long ttlMillis, TtlTimeProvider clock) {
    this.cache = cache;
    this.state = state;
    this.ttlMillis = ttlMillis;
    this.clock = clock;
    this.begunMillis = clock.currentTimestamp();
  }

  /** Continues the current pass, or begins one that is due. The operator must not be in a call. */
  void step() throws IOException {
    long now = clock.currentTimestamp();
    if (remaining == 0 && TtlUtils.expired(begunMillis, ttlMillis, now)) {
      begunMillis = now;
      remaining = cache.positions();
    }
    int end = Math.max(0, remaining - STEP_POSITIONS);
    long freedBytes = 0;
    while (remaining > end && freedBytes < STEP_BYTES) {
      freedBytes += cache.evict(--remaining, state);
    }
  }
}

package io.cairn.api;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A map state with a {@link Ttl}. Each entry is stored with the time at which it was written. The
 * entries are kept in a {@link SpanState}, which divides time into equal slices called
 * <em>spans</em>. Here each span is as long as the TTL. So every live entry is in the current span
 * or in the previous one, and older spans are dropped.
 */
final class TtlMapState<M, V> implements MapState<M, V> {
  /**
   * The placeholder for both the span and the write time of an entry that is written before the
   * first watermark. The TTL of such an entry starts when that watermark arrives.
   */
  private static final long UNKNOWN_TIME = Long.MIN_VALUE;

  private final SpanState<M, Map.Entry<Long, V>> spans;
  private final LongSupplier clock;
  private final long millis;

  /** The first valid time that this instance has read from its clock. */
  private long since = UNKNOWN_TIME;

  private long newest = UNKNOWN_TIME;

  TtlMapState(SpanState<M, Map.Entry<Long, V>> spans, LongSupplier clock, long millis) {
    this.spans = spans;
    this.clock = clock;
    this.millis = millis;
  }

  /**
   * Returns the current time. Once the input has ended, it returns the last valid time that was
   * seen.
   */
  private long now() {
    long now = clock.getAsLong();
    if (!EventClock.isKnown(now)) {
      return now == Long.MAX_VALUE ? newest : UNKNOWN_TIME;
    }
    since = since == UNKNOWN_TIME ? now : since;
    newest = Math.max(newest, now);
    return now;
  }

  /** Returns the spans that may hold live entries, newest first. */
  private List<Long> alive(long now) {
    if (now == UNKNOWN_TIME) {
      return List.of(UNKNOWN_TIME);
    }
    long span = Math.floorDiv(now, millis);
    if (now - since < millis) {
      return List.of(span, span - 1, UNKNOWN_TIME);
    }
    return List.of(span, span - 1);
  }

  private boolean isAlive(Map.@Nullable Entry<Long, V> entry, long now) {
    return entry != null && (entry.getKey() == UNKNOWN_TIME || now - entry.getKey() < millis);
  }

  @Override
  public @Nullable V get(M mapKey) {
    long now = now();
    for (long span : alive(now)) {
      Map.@Nullable Entry<Long, V> entry = spans.get(span, mapKey);
      if (entry != null) {
        if (span == UNKNOWN_TIME && now != UNKNOWN_TIME) {
          put(mapKey, entry.getValue());
          spans.remove(UNKNOWN_TIME, mapKey);
        }
        return isAlive(entry, now) ? entry.getValue() : null;
      }
    }
    return null;
  }

  @Override
  public void put(M mapKey, V value) {
    long now = now();
    if (now == UNKNOWN_TIME) {
      spans.put(UNKNOWN_TIME, mapKey, Map.entry(UNKNOWN_TIME, value));
      return;
    }
    long span = Math.floorDiv(now, millis);
    spans.put(span, mapKey, Map.entry(now, value));
    if (now - since >= millis) {
      spans.forgetBefore(span - 1);
    }
  }

  @Override
  public void remove(M mapKey) {
    alive(now()).forEach(span -> spans.remove(span, mapKey));
  }

  /** Visits the live entries, beginning with those of the newest span. */
  @Override
  public void forEach(BiConsumer<M, V> action) {
    long now = now();
    Set<M> seen = new HashSet<>();
    for (long span : alive(now)) {
      spans.forEach(
          span,
          (mapKey, entry) -> {
            if (seen.add(mapKey) && isAlive(entry, now)) {
              action.accept(mapKey, entry.getValue());
            }
          });
    }
  }

  @Override
  public void clear() {
    List<M> all = new ArrayList<>();
    forEach((mapKey, value) -> all.add(mapKey));
    all.forEach(this::remove);
  }
}

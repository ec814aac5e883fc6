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
 * Entries with the time at which they were written, in spans that are as long as they live: so each
 * that is alive is in the present span or in the one before, and older spans are forgotten.
 */
final class TtlMapState<M, V> implements MapState<M, V> {
  /** What is written before anything is known of the time lives from the moment that it is. */
  private static final long TIMELESS = Long.MIN_VALUE;

  private final SpanState<M, Map.Entry<Long, V>> spans;
  private final LongSupplier clock;
  private final long millis;

  /** Since when the time is known to this instance. */
  private long since = TIMELESS;

  private long newest = TIMELESS;

  TtlMapState(SpanState<M, Map.Entry<Long, V>> spans, LongSupplier clock, long millis) {
    this.spans = spans;
    this.clock = clock;
    this.millis = millis;
  }

  /** The time now; once it has ended, the last one that was. */
  private long now() {
    long now = clock.getAsLong();
    if (!EventClock.isKnown(now)) {
      return now == Long.MAX_VALUE ? newest : TIMELESS;
    }
    since = since == TIMELESS ? now : since;
    newest = Math.max(newest, now);
    return now;
  }

  /** The spans that may have something that is alive, the newest first. */
  private List<Long> alive(long now) {
    if (now == TIMELESS) {
      return List.of(TIMELESS);
    }
    long span = Math.floorDiv(now, millis);
    if (now - since < millis) {
      return List.of(span, span - 1, TIMELESS);
    }
    return List.of(span, span - 1);
  }

  private boolean isAlive(Map.@Nullable Entry<Long, V> entry, long now) {
    return entry != null && (entry.getKey() == TIMELESS || now - entry.getKey() < millis);
  }

  @Override
  public @Nullable V get(M mapKey) {
    long now = now();
    for (long span : alive(now)) {
      Map.@Nullable Entry<Long, V> entry = spans.get(span, mapKey);
      if (entry != null) {
        if (span == TIMELESS && now != TIMELESS) {
          put(mapKey, entry.getValue());
          spans.remove(TIMELESS, mapKey);
        }
        return isAlive(entry, now) ? entry.getValue() : null;
      }
    }
    return null;
  }

  @Override
  public void put(M mapKey, V value) {
    long now = now();
    if (now == TIMELESS) {
      spans.put(TIMELESS, mapKey, Map.entry(TIMELESS, value));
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

  /** Those first that were written last. */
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

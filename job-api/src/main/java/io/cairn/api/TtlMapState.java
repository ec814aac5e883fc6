package io.cairn.api;

import io.cairn.api.EarlierSpans.Span;
import io.cairn.api.ParameterStore.Generation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A map state with a {@link Ttl}. Each entry is stored with the time at which it was written. The
 * entries are kept in a {@link SpanState}, which divides time into equal slices called
 * <em>spans</em>. Here each span is as long as the TTL. So every live entry is in the current span
 * or in the previous one, and older spans are dropped. After a change of the TTL, live entries may
 * also be in {@link EarlierSpans}.
 */
final class TtlMapState<M, V> implements MapState<M, V> {
  private static final String TTL = ParameterStore.TTL;

  /**
   * The placeholder for both the span and the write time of an entry that is written before the
   * first watermark. The TTL of such an entry starts at that watermark, which checkpoints keep.
   */
  private static final long UNKNOWN_TIME = Long.MIN_VALUE;

  private final SpanState<M, Map.Entry<Long, V>> spans;
  private final @Nullable EarlierSpans<Map.Entry<Long, V>> earlier;
  private final ParameterStore store;
  private final boolean eventTime;
  private final LongSupplier clock;
  private final long millis;
  private final long base;

  /** Declares the state. */
  TtlMapState(
      KeyedContext context, String name, Serializer<M> keys, Serializer<V> values, Ttl ttl) {
    this.store = context.parameters();
    this.eventTime = ttl.isEventTime();
    this.millis = ttl.millis();
    if (eventTime) {
      var unused = context.eventClock(); // Makes the task track its watermarks.
    }
    this.clock = eventTime ? () -> store.watermark(store.keyGroup()) : context.clock();
    ParameterHistory history = history(context, name, ttl);
    this.spans = context.spans(name, keys, Serializers.pairOf(Serializers.longs(), values));
    history.reportIfUnknown(
        "TTL and time domain", "its entries get the declared TTL, but the domain must be the same");
    EarlierSpans.assumeChanged(history, spans.newestSpan());
    history.record(
        "it applies to the entries that have not expired", List.of(TtlMapState::horizon));
    this.base = EarlierSpans.base(history.number());
    this.earlier =
        EarlierSpans.of(
            spans,
            history,
            new EarlierSpans.Entries<>(
                entry -> LongStream.of(written(entry)), TtlMapState::horizon, clock));
  }

  private static ParameterHistory history(KeyedContext context, String name, Ttl ttl) {
    String schema = context.parameters().schemas().get(name);
    var history =
        new ParameterHistory(
            context,
            new ParameterHistory.Subject(name, true),
            schema != null,
            ParameterHistory.values(
                TTL,
                Millis.text(ttl.millis()),
                ParameterHistory.TIME,
                ParameterHistory.timeDomain(ttl.isEventTime())));
    if (schema != null && !schema.startsWith("spans<")) {
      throw history.refusal(TTL, "none", "the stored entries do not say when they were written");
    }
    history.requireSame(ParameterHistory.OPERATOR, "its state has another form");
    history.requireSameTimeDomain();
    return history;
  }

  private static long horizon(Generation ended) {
    long ttl = Millis.parse(Objects.requireNonNull(ended.values().get(TTL)));
    return Millis.plus(ended.endedMillis(), 1 - ttl);
  }

  private long written(Map.Entry<Long, V> entry) {
    return entry.getKey() == UNKNOWN_TIME ? store.firstWatermark(store.keyGroup()) : entry.getKey();
  }

  /** Returns whether entries from before the first watermark may be alive. */
  private boolean isYoung(long now) {
    return eventTime && now - store.firstWatermark(store.keyGroup()) < millis;
  }

  /** Returns the spans that may hold live entries, newest first. */
  private List<Span> alive(long now) {
    if (now == UNKNOWN_TIME) {
      return List.of(whole(UNKNOWN_TIME));
    }
    long span = base + Math.floorDiv(now, millis);
    if (earlier == null) {
      return isYoung(now)
          ? List.of(whole(span), whole(span - 1), whole(UNKNOWN_TIME))
          : List.of(whole(span), whole(span - 1));
    }
    List<Span> all = new ArrayList<>(List.of(whole(span), whole(span - 1)));
    List<Span> older = earlier.within(Millis.plus(now, 1 - millis), Long.MAX_VALUE);
    for (int i = older.size() - 1; i >= 0; i--) {
      all.add(older.get(i));
    }
    return all;
  }

  private static Span whole(long number) {
    return new Span(number, Long.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE);
  }

  private boolean isAlive(Map.Entry<Long, V> entry, Span span, long now) {
    long written = written(entry);
    return now == UNKNOWN_TIME || (now - written < millis && written >= span.horizon());
  }

  @Override
  public @Nullable V get(M mapKey) {
    long now = clock.getAsLong();
    for (Span span : alive(now)) {
      Map.@Nullable Entry<Long, V> entry = spans.get(span.number(), mapKey);
      if (entry != null) {
        return isAlive(entry, span, now) ? entry.getValue() : null;
      }
    }
    return null;
  }

  @Override
  public void put(M mapKey, V value) {
    long now = clock.getAsLong();
    if (now == UNKNOWN_TIME) {
      spans.put(UNKNOWN_TIME, mapKey, Map.entry(UNKNOWN_TIME, value));
      return;
    }
    long span = base + Math.floorDiv(now, millis);
    spans.put(span, mapKey, Map.entry(now, value));
    if (earlier != null) {
      earlier.forgetBefore(Millis.plus(now, 1 - millis));
    }
    if (earlier != null || !isYoung(now)) {
      spans.forgetBefore(span - 1);
    }
  }

  @Override
  public void remove(M mapKey) {
    alive(clock.getAsLong()).forEach(span -> spans.remove(span.number(), mapKey));
  }

  /** Visits the live entries, beginning with those of the newest span. */
  @Override
  public void forEach(BiConsumer<M, V> action) {
    long now = clock.getAsLong();
    Set<M> seen = new HashSet<>();
    for (Span span : alive(now)) {
      spans.forEach(
          span.number(),
          (mapKey, entry) -> {
            if (seen.add(mapKey) && isAlive(entry, span, now)) {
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

package io.cairn.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operator behind the interval join of {@link KeyedStream}. It divides event time into equal
 * slices, called <em>spans</em>, and stores the records of both streams by span. A span is at least
 * as long as the join's interval. The matches of a record therefore lie in at most two spans of the
 * other stream. A span is dropped as a whole once any record that could match its records would be
 * late.
 */
final class IntervalJoin<K, L, R, O> implements KeyedPair<K, L, R, O> {
  /** The minimum length of a span. Shorter spans would only create more entries in the state. */
  private static final long LEAST_SPAN_MILLIS = 1_000;

  private final JoinedStreams.Plan<L, R, O> plan;
  private final long from;
  private final long to;
  private final long spanMillis;
  private @Nullable Opened<L, R> opened;

  /**
   * The state and the timers that {@link #open} declares.
   *
   * @param unmatched timers that fire when a record of the first stream can no longer find a match,
   *     or null if this is not an outer join
   */
  private record Opened<L, R>(
      SpanRecords<Kept<L>> firsts,
      SpanRecords<Kept<R>> seconds,
      JoinClock<L, R> clock,
      @Nullable Timers unmatched) {}

  IntervalJoin(JoinedStreams.Plan<L, R, O> plan, JoinRule.Within within) {
    this.plan = plan;
    this.from = within.fromMillis();
    this.to = within.toMillis();
    this.spanMillis = Math.max(LEAST_SPAN_MILLIS, to - from);
  }

  @Override
  public void open(KeyedContext context) {
    opened =
        new Opened<>(
            new SpanRecords<>(context, "first", Kept.serializer(plan.firsts())),
            new SpanRecords<>(context, "second", Kept.serializer(plan.seconds())),
            JoinClock.of(context, plan),
            plan.isOuter() ? context.eventTimers() : null);
  }

  private Opened<L, R> opened() {
    if (opened == null) {
      throw new IllegalStateException("open was not called");
    }
    return opened;
  }

  private long spanOf(long millis) {
    return Math.floorDiv(millis, spanMillis);
  }

  @Override
  public void process(K key, L record, Output<O> out) throws Exception {
    Opened<L, R> state = opened();
    long at = state.clock().ofFirst(record);
    if (state.clock().isFirstLate(at, record, out)) {
      return;
    }
    forget(state);
    List<Kept<R>> others = new ArrayList<>();
    for (long span = spanOf(at + from); span <= spanOf(at + to); span++) {
      state
          .seconds()
          .forEach(
              span,
              other -> {
                if (other.at() >= at + from && other.at() <= at + to) {
                  others.add(other);
                }
              });
    }
    state.firsts().add(spanOf(at), new Kept<>(at, !others.isEmpty(), record));
    if (state.unmatched() != null && others.isEmpty()) {
      state.unmatched().set(at + to + 1);
    }
    for (Kept<R> other : plan.isSemi() && !others.isEmpty() ? others.subList(0, 1) : others) {
      state.clock().timestamp().set(Math.max(at, other.at()));
      out.emit(plan.result().apply(record, Optional.of(other.value())));
    }
  }

  @Override
  public void processOther(K key, R record, Output<O> out) throws Exception {
    Opened<L, R> state = opened();
    long at = state.clock().ofSecond(record);
    if (state.clock().isSecondLate(at, record, out)) {
      return;
    }
    forget(state);
    List<Kept<L>> others = new ArrayList<>();
    for (long span = spanOf(at - to); span <= spanOf(at - from); span++) {
      state
          .firsts()
          .replaceAll(
              span,
              other -> {
                boolean matches = other.at() >= at - to && other.at() <= at - from;
                if (!matches || (plan.isSemi() && other.matched())) {
                  return other;
                }
                others.add(other);
                return other.matched() || !(plan.isOuter() || plan.isSemi())
                    ? other
                    : other.asMatched();
              });
    }
    state.seconds().add(spanOf(at), new Kept<>(at, true, record));
    for (Kept<L> other : others) {
      state.clock().timestamp().set(Math.max(at, other.at()));
      out.emit(plan.result().apply(other.value(), Optional.of(record)));
    }
  }

  @Override
  public void onTimer(K key, long atMillis, Output<O> out) throws Exception {
    long at = atMillis - to - 1;
    List<L> unmatched = new ArrayList<>();
    opened()
        .firsts()
        .replaceAll(
            spanOf(at),
            each -> {
              if (each.at() != at || each.matched()) {
                return each;
              }
              unmatched.add(each.value());
              return each.asMatched();
            });
    opened().clock().timestamp().set(Math.max(at, at + to));
    for (L record : unmatched) {
      out.emit(plan.result().apply(record, Optional.empty()));
    }
  }

  private void forget(Opened<L, R> state) {
    long passed = state.clock().time().passed();
    if (EventClock.isKnown(passed)) {
      // The upper bound "to" may be negative. Even then, a record of the first stream must be kept
      // until its timer has fired.
      state.firsts().forgetBefore(spanOf(passed - Math.max(0, to)));
      state.seconds().forgetBefore(spanOf(passed + from));
    }
  }
}

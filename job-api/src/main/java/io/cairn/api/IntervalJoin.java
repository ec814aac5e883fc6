package io.cairn.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Joins records that happened within a time of each other. Both sides are kept by spans that are as
 * long as that time, so a record looks at two spans of the other side at most, and a span is
 * forgotten as a whole once nothing that is in time can need it.
 */
final class IntervalJoin<K, L, R, O> implements KeyedPair<K, L, R, O> {
  /** Shorter ones would only make more rows. */
  private static final long LEAST_SPAN_MILLIS = 1_000;

  private final JoinedStreams.Plan<L, R, O> plan;
  private final long from;
  private final long to;
  private final long spanMillis;
  private @Nullable Opened<L, R> opened;

  /**
   * What there is once it is open.
   *
   * @param alone when it is certain that a record of the first stream stays alone; null: nobody
   *     wants to know
   */
  private record Opened<L, R>(
      SpanRecords<Kept<L>> firsts,
      SpanRecords<Kept<R>> seconds,
      JoinClock<L, R> clock,
      @Nullable Timers alone) {}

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
            plan.all() ? context.eventTimers() : null);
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
    Opened<L, R> of = opened();
    long at = of.clock().ofFirst(record);
    if (of.clock().isFirstOver(at, record, out)) {
      return;
    }
    forget(of);
    List<Kept<R>> others = new ArrayList<>();
    for (long span = spanOf(at + from); span <= spanOf(at + to); span++) {
      of.seconds()
          .forEach(
              span,
              other -> {
                if (other.at() >= at + from && other.at() <= at + to) {
                  others.add(other);
                }
              });
    }
    of.firsts().add(spanOf(at), new Kept<>(at, !others.isEmpty(), record));
    if (of.alone() != null && others.isEmpty()) {
      of.alone().set(at + to + 1);
    }
    for (Kept<R> other : plan.once() && !others.isEmpty() ? others.subList(0, 1) : others) {
      of.clock().timestamp().set(Math.max(at, other.at()));
      out.emit(plan.result().apply(record, Optional.of(other.value())));
    }
  }

  @Override
  public void processOther(K key, R record, Output<O> out) throws Exception {
    Opened<L, R> of = opened();
    long at = of.clock().ofSecond(record);
    if (of.clock().isSecondOver(at, record, out)) {
      return;
    }
    forget(of);
    List<Kept<L>> others = new ArrayList<>();
    for (long span = spanOf(at - to); span <= spanOf(at - from); span++) {
      of.firsts()
          .replaceAll(
              span,
              other -> {
                boolean meets = other.at() >= at - to && other.at() <= at - from;
                if (!meets || (plan.once() && other.met())) {
                  return other;
                }
                others.add(other);
                return other.met() || !(plan.all() || plan.once()) ? other : other.meeting();
              });
    }
    of.seconds().add(spanOf(at), new Kept<>(at, true, record));
    for (Kept<L> other : others) {
      of.clock().timestamp().set(Math.max(at, other.at()));
      out.emit(plan.result().apply(other.value(), Optional.of(record)));
    }
  }

  @Override
  public void onTimer(K key, long atMillis, Output<O> out) throws Exception {
    long at = atMillis - to - 1;
    List<L> alone = new ArrayList<>();
    opened()
        .firsts()
        .replaceAll(
            spanOf(at),
            each -> {
              if (each.at() != at || each.met()) {
                return each;
              }
              alone.add(each.value());
              return each.meeting();
            });
    opened().clock().timestamp().set(Math.max(at, at + to));
    for (L record : alone) {
      out.emit(plan.result().apply(record, Optional.empty()));
    }
  }

  private void forget(Opened<L, R> of) {
    long passed = of.clock().time().passed();
    if (EventClock.isKnown(passed)) {
      // One that only looks back is kept, too, until its timer has said that it is alone.
      of.firsts().forgetBefore(spanOf(passed - Math.max(0, to)));
      of.seconds().forgetBefore(spanOf(passed + from));
    }
  }
}

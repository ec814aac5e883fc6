package io.cairn.api;

import io.cairn.api.EarlierSpans.Span;
import io.cairn.api.ParameterStore.Generation;
import io.cairn.api.SpanRecords.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operator behind the interval join of {@link KeyedStream}. It divides event time into equal
 * slices, called <em>spans</em>, and stores the records of both streams by span. A span is at least
 * as long as the join's interval. The matches of a record therefore lie in at most two spans of the
 * other stream. A span is dropped as a whole once any record that could match its records would be
 * late.
 *
 * <p>After a change of the interval, the records in {@link EarlierSpans} match under the new one.
 */
final class IntervalJoin<K, L, R, O> implements KeyedPair<K, L, R, O> {
  /** The minimum length of a span. Shorter spans would only create more entries in the state. */
  private static final long LEAST_SPAN_MILLIS = 1_000;

  private static final String FROM = "lower bound";
  private static final String TO = "upper bound";

  private final JoinedStreams.Plan<L, R, O> plan;
  private final long from;
  private final long to;
  private final long spanMillis;
  private long base;
  private @Nullable EarlierSpans<Row<Kept<L>>> earlierFirsts;
  private @Nullable EarlierSpans<Row<Kept<R>>> earlierSeconds;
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
    ParameterHistory history =
        plan.history(
            context,
            "interval join",
            ParameterHistory.values(FROM, Millis.text(from), TO, Millis.text(to)));
    history.requireSame(
        JoinedStreams.JoinType.PARAMETER, "the stored records do not say what has been emitted");
    Opened<L, R> state =
        new Opened<>(
            new SpanRecords<>(context, "first", Kept.serializer(plan.firsts())),
            new SpanRecords<>(context, "second", Kept.serializer(plan.seconds())),
            JoinClock.of(context, plan),
            plan.isOuter() ? context.eventTimers() : null);
    history.reportIfUnknown(
        "interval and kind of join",
        "the declared interval applies to the stored records, but the kind must be the same");
    EarlierSpans.assumeChanged(
        history,
        Math.max(state.firsts().state().newestSpan(), state.seconds().state().newestSpan()));
    history.record(
        "it applies to the records that are still kept",
        List.of(IntervalJoin::firstKept, IntervalJoin::secondKept));
    base = EarlierSpans.base(history.number());
    earlierFirsts = state.firsts().earlier(history, Kept::at, IntervalJoin::firstKept);
    earlierSeconds = state.seconds().earlier(history, Kept::at, IntervalJoin::secondKept);
    opened = state;
  }

  /** Returns the earliest record of the first stream that could still match at a change. */
  private static long firstKept(Generation ended) {
    return Millis.plus(ended.endedMillis(), -bound(ended, TO));
  }

  private static long secondKept(Generation ended) {
    return Millis.plus(ended.endedMillis(), bound(ended, FROM));
  }

  private static long bound(Generation of, String name) {
    return Millis.parse(Objects.requireNonNull(of.values().get(name)));
  }

  private Opened<L, R> opened() {
    if (opened == null) {
      throw new IllegalStateException("open was not called");
    }
    return opened;
  }

  private long spanOf(long millis) {
    return base + Math.floorDiv(millis, spanMillis);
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
    if (earlierSeconds != null) {
      for (Span span : earlierSeconds.within(at + from, at + to)) {
        findSeconds(span.number(), Math.max(at + from, span.horizon()), at + to, others);
      }
    }
    for (long span = spanOf(at + from); span <= spanOf(at + to); span++) {
      findSeconds(span, at + from, at + to, others);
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

  private void findSeconds(long span, long earliest, long latest, List<Kept<R>> found) {
    opened()
        .seconds()
        .forEach(
            span,
            other -> {
              if (other.at() >= earliest && other.at() <= latest) {
                found.add(other);
              }
            });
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
    if (earlierFirsts != null) {
      for (Span span : earlierFirsts.within(at - to, at - from)) {
        matchFirsts(span.number(), Math.max(at - to, span.horizon()), at - from, others);
      }
    }
    for (long span = spanOf(at - to); span <= spanOf(at - from); span++) {
      matchFirsts(span, at - to, at - from, others);
    }
    state.seconds().add(spanOf(at), new Kept<>(at, true, record));
    for (Kept<L> other : others) {
      state.clock().timestamp().set(Math.max(at, other.at()));
      out.emit(plan.result().apply(other.value(), Optional.of(record)));
    }
  }

  private void matchFirsts(long span, long earliest, long latest, List<Kept<L>> found) {
    opened()
        .firsts()
        .replaceAll(
            span,
            other -> {
              boolean matches = other.at() >= earliest && other.at() <= latest;
              if (!matches || (plan.isSemi() && other.matched())) {
                return other;
              }
              found.add(other);
              return other.matched() || !(plan.isOuter() || plan.isSemi())
                  ? other
                  : other.asMatched();
            });
  }

  @Override
  public void onTimer(K key, long atMillis, Output<O> out) throws Exception {
    if (earlierFirsts != null) {
      emitEarlierUnmatched(earlierFirsts, atMillis, out);
    }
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

  /**
   * Emits the key's records from before a change that can no longer find a match. Their timers were
   * set for another interval, so a timer is set again for the next of them.
   */
  private void emitEarlierUnmatched(
      EarlierSpans<Row<Kept<L>>> earlier, long atMillis, Output<O> out) throws Exception {
    Timers timers = Objects.requireNonNull(opened().unmatched());
    boolean ended = timers.nowMillis() == Long.MAX_VALUE; // A new timer would not fire.
    List<Kept<L>> unmatched = new ArrayList<>();
    long[] next = {Long.MAX_VALUE};
    for (Span span : earlier.within(Long.MIN_VALUE, Long.MAX_VALUE)) {
      opened()
          .firsts()
          .replaceAll(
              span.number(),
              each -> {
                if (each.matched()) {
                  return each;
                } else if (!ended && each.at() + to >= atMillis) {
                  next[0] = Math.min(next[0], each.at() + to + 1);
                  return each;
                }
                unmatched.add(each);
                return each.asMatched();
              });
    }
    if (next[0] != Long.MAX_VALUE) {
      timers.set(next[0]);
    }
    for (Kept<L> each : unmatched) {
      // The timer of a longer interval fires after the result was due, which must not make it late.
      opened().clock().timestamp().set(Math.max(each.at() + Math.max(0, to), atMillis - 1));
      out.emit(plan.result().apply(each.value(), Optional.empty()));
    }
  }

  private void forget(Opened<L, R> state) {
    long passed = state.clock().time().passed();
    if (EventClock.isKnown(passed)) {
      // The upper bound "to" may be negative. Even then, a record of the first stream must be kept
      // until its timer has fired.
      state.firsts().forgetBefore(spanOf(passed - Math.max(0, to)));
      state.seconds().forgetBefore(spanOf(passed + from));
      if (earlierFirsts != null && earlierSeconds != null) {
        earlierFirsts.forgetBefore(
            passed - Math.max(0, to),
            plan.isOuter() ? row -> !row.records().stream().allMatch(Kept::matched) : null);
        earlierSeconds.forgetBefore(passed + from);
      }
    }
  }
}

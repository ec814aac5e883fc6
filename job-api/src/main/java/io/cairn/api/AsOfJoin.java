package io.cairn.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Joins each record with what another stream, a table, last said of its key at that moment. Once
 * the time of the table has passed that moment, the answer is known at once. Else the record waits,
 * and all that happened within a short span are answered together.
 */
final class AsOfJoin<K, L, R, O> implements KeyedPair<K, L, R, O> {
  private static final long SPAN_MILLIS = 200;

  private final JoinedStreams.Plan<L, R, O> plan;
  private @Nullable Opened<L, R> opened;

  /**
   * What there is once it is open.
   *
   * @param versions of the key's row, the oldest first: the one that was valid at the time that had
   *     passed a span ago, and all after it
   */
  private record Opened<L, R>(
      SpanRecords<Kept<L>> waiting,
      ValueState<List<Kept<R>>> versions,
      JoinClock<L, R> clock,
      Timers answers,
      TaskMetrics.Counter unmatched) {}

  AsOfJoin(JoinedStreams.Plan<L, R, O> plan) {
    this.plan = plan;
  }

  @Override
  public void open(KeyedContext context) {
    opened =
        new Opened<>(
            new SpanRecords<>(context, "waiting", Kept.serializer(plan.firsts())),
            context.value("versions", Serializers.listOf(Kept.serializer(plan.seconds()))),
            JoinClock.of(context, plan),
            context.eventTimers(),
            context.metrics().counter("unmatched_records"));
  }

  private Opened<L, R> opened() {
    if (opened == null) {
      throw new IllegalStateException("open was not called");
    }
    return opened;
  }

  @Override
  public void process(K key, L record, Output<O> out) throws Exception {
    Opened<L, R> of = opened();
    long at = of.clock().ofFirst(record);
    if (of.clock().isFirstOver(at, record, out)) {
      return;
    }
    if (of.clock().time().passedInOther() > at) {
      answer(of, at, record, out);
      return;
    }
    long span = Math.floorDiv(at, SPAN_MILLIS);
    if (of.waiting().add(span, new Kept<>(at, false, record))) {
      of.answers().set((span + 1) * SPAN_MILLIS);
    }
    long passed = of.clock().time().passed();
    if (EventClock.isKnown(passed)) {
      of.waiting().forgetBefore(Math.floorDiv(passed, SPAN_MILLIS));
    }
  }

  @Override
  public void onTimer(K key, long atMillis, Output<O> out) throws Exception {
    Opened<L, R> of = opened();
    List<Kept<L>> waiting = new ArrayList<>();
    of.waiting().forEach(Math.floorDiv(atMillis, SPAN_MILLIS) - 1, waiting::add);
    for (Kept<L> each : waiting) {
      answer(of, each.at(), each.value(), out);
    }
  }

  private void answer(Opened<L, R> of, long at, L record, Output<O> out) throws Exception {
    @Nullable R valid = null;
    @Nullable List<Kept<R>> versions = of.versions().get();
    for (Kept<R> version : versions == null ? List.<Kept<R>>of() : versions) {
      if (version.at() <= at) {
        valid = version.value();
      }
    }
    if (valid != null || plan.all()) {
      of.clock().timestamp().set(at);
      out.emit(plan.result().apply(record, Optional.ofNullable(valid)));
    } else {
      of.unmatched().increment();
    }
  }

  @Override
  public void processOther(K key, R record, Output<O> out) throws Exception {
    Opened<L, R> of = opened();
    long at = of.clock().ofSecond(record);
    @Nullable List<Kept<R>> known = of.versions().get();
    List<Kept<R>> versions = new ArrayList<>(known == null ? List.of() : known);
    int place = versions.size();
    while (place > 0 && versions.get(place - 1).at() > at) {
      place--;
    }
    versions.add(place, new Kept<>(at, false, record));
    long passed = of.clock().time().passed();
    // Records wait for the end of their span, so they may be that much older than the time.
    while (versions.size() > 1 && versions.get(1).at() + SPAN_MILLIS <= passed) {
      versions.remove(0); // whatever is asked from now on, a later one was valid then
    }
    of.versions().put(versions);
  }
}

package io.cairn.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operator behind the temporal join {@link KeyedStream#asOf}. The second stream acts as a
 * table: each of its records is a new version of the value for its key. Each record of the first
 * stream is joined with the version that was valid at that record's timestamp.
 *
 * <p>If the table's watermark has passed that timestamp, the record is joined at once. Otherwise
 * the record waits in the state. Event time is divided into <em>spans</em> of {@value #SPAN_MILLIS}
 * ms. The waiting records of a key whose timestamps are in the same span share one timer, which
 * fires at the end of that span.
 */
final class AsOfJoin<K, L, R, O> implements KeyedPair<K, L, R, O> {
  private static final long SPAN_MILLIS = 200;

  private final JoinedStreams.Plan<L, R, O> plan;
  private @Nullable Opened<L, R> opened;

  /**
   * The state and the timers that {@link #open} declares.
   *
   * @param versions the versions of the key, oldest first. The list begins with the version that
   *     was valid one span before the watermark.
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
    Opened<L, R> state = opened();
    long at = state.clock().ofFirst(record);
    if (state.clock().isFirstLate(at, record, out)) {
      return;
    }
    if (state.clock().time().passedInOther() > at) {
      answer(state, at, record, out);
      return;
    }
    long span = Math.floorDiv(at, SPAN_MILLIS);
    if (state.waiting().add(span, new Kept<>(at, false, record))) {
      state.answers().set((span + 1) * SPAN_MILLIS);
    }
    long passed = state.clock().time().passed();
    if (EventClock.isKnown(passed)) {
      state.waiting().forgetBefore(Math.floorDiv(passed, SPAN_MILLIS));
    }
  }

  @Override
  public void onTimer(K key, long atMillis, Output<O> out) throws Exception {
    Opened<L, R> state = opened();
    List<Kept<L>> waiting = new ArrayList<>();
    state.waiting().forEach(Math.floorDiv(atMillis, SPAN_MILLIS) - 1, waiting::add);
    for (Kept<L> each : waiting) {
      answer(state, each.at(), each.value(), out);
    }
  }

  private void answer(Opened<L, R> state, long at, L record, Output<O> out) throws Exception {
    @Nullable R valid = null;
    @Nullable List<Kept<R>> versions = state.versions().get();
    for (Kept<R> version : versions == null ? List.<Kept<R>>of() : versions) {
      if (version.at() <= at) {
        valid = version.value();
      }
    }
    if (valid != null || plan.isOuter()) {
      state.clock().timestamp().set(at);
      out.emit(plan.result().apply(record, Optional.ofNullable(valid)));
    } else {
      state.unmatched().increment();
    }
  }

  @Override
  public void processOther(K key, R record, Output<O> out) throws Exception {
    Opened<L, R> state = opened();
    long at = state.clock().ofSecond(record);
    @Nullable List<Kept<R>> known = state.versions().get();
    List<Kept<R>> versions = new ArrayList<>(known == null ? List.of() : known);
    int place = versions.size();
    while (place > 0 && versions.get(place - 1).at() > at) {
      place--;
    }
    versions.add(place, new Kept<>(at, false, record));
    long passed = state.clock().time().passed();
    // A waiting record is joined only at the end of its span, so it may be one span older than the
    // watermark. Keep the versions that such a record needs.
    while (versions.size() > 1 && versions.get(1).at() + SPAN_MILLIS <= passed) {
      versions.remove(0); // A newer version is valid for every record that can still come.
    }
    state.versions().put(versions);
  }
}

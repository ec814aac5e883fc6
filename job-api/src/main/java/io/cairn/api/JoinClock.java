package io.cairn.api;

import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Handles event time for a join operator. It provides the watermark and the timestamps of the
 * records of both streams, and it sets late records aside. Only the task's thread may use this
 * class.
 */
record JoinClock<L, R>(
    EventClock time,
    RecordTimestamp timestamp,
    LateRecords late,
    JoinedStreams.Plan<L, R, ?> plan) {

  static <L, R> JoinClock<L, R> of(KeyedContext context, JoinedStreams.Plan<L, R, ?> plan) {
    return new JoinClock<>(
        context.eventClock(), context.recordTimestamp(), new LateRecords(context), plan);
  }

  /**
   * Returns the timestamp of the record that is being processed, which belongs to the first stream.
   */
  long ofFirst(L record) {
    return of(plan.firstAt(), record);
  }

  /**
   * Returns the timestamp of the record that is being processed, which belongs to the second
   * stream.
   */
  long ofSecond(R record) {
    return of(plan.secondAt(), record);
  }

  private <T> long of(Optional<ToLongFunction<? super T>> at, T record) {
    return at.isPresent() ? at.get().applyAsLong(record) : timestamp.get();
  }

  /**
   * Returns whether a record of the first stream is late, and sets it aside if it is.
   *
   * @param moment the record is late if the watermark has passed this time
   */
  boolean isFirstLate(long moment, L record, Output<?> out) throws Exception {
    if (moment >= time.lateBefore()) {
      return false;
    }
    setFirstAside(record, out);
    return true;
  }

  /** Handles a record of the first stream that is late. */
  void setFirstAside(L record, Output<?> out) throws Exception {
    late.add(record, ofFirst(record), plan.late().map(JoinedStreams.Late::first), out);
  }

  /** Does the same as {@link #isFirstLate} for a record of the second stream. */
  boolean isSecondLate(long moment, R record, Output<?> out) throws Exception {
    if (moment >= time.lateBefore()) {
      return false;
    }
    setSecondAside(record, out);
    return true;
  }

  /** Handles a record of the second stream that is late. */
  void setSecondAside(R record, Output<?> out) throws Exception {
    late.add(record, ofSecond(record), plan.late().map(JoinedStreams.Late::second), out);
  }
}

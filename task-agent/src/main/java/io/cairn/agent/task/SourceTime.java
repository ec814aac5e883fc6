package io.cairn.agent.task;

import io.cairn.api.BadRecordException;
import io.cairn.api.EventTime;
import io.cairn.api.InputSplit;
import io.cairn.api.SideOutput;
import io.cairn.api.TaskMetrics;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.OperatorStateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Where watermarks begin: a source task {@link WatermarkCombiner combines} those of its {@link
 * SplitWatermark splits}, and keeps {@link FutureTimestamps} out of them. Of the task's thread.
 */
public final class SourceTime<T> {
  /** The format level from which channels carry the time as of which a sender is idle. */
  private static final int IDLE_PROOFS_LEVEL = 7;

  /**
   * Leaves room to add the size of a window, and for the special values of {@link WatermarkValues}.
   */
  private static final long LARGEST_TIMESTAMP = 1L << 62;

  /** The id of the split of a source that has named none. */
  private static final String WHOLE = "";

  private final EventTime<T> rule;
  private final TaskMetrics.Counter futureRecords;
  private final boolean sendsProofs;
  private final Map<String, Long> restored;
  private final Map<String, SplitWatermark> partsById = new TreeMap<>();
  private final List<SplitWatermark> parts = new ArrayList<>();

  /** The splits, and before them one input that stands for all splits that have ended. */
  private final List<WatermarkCombiner.Input> inputs = new ArrayList<>();

  private final ReportedWatermark ended = new ReportedWatermark();
  private final WatermarkCombiner combiner = new WatermarkCombiner(inputs);
  private final FutureTimestamps future;
  private SplitWatermark current;
  private boolean begun;
  private boolean sawFutureRecord;
  private long nowMillis;
  private long wallMillis;
  private String slowest = WHOLE;

  /** Has a source give its stream a time, if the job says so. To be called before it opens. */
  @SuppressWarnings("unchecked") // what the job says of a source is said of its own stream
  public static <T> void begin(StoreContext context, SourceCode<?> code, TaskOutput<T> output)
      throws IOException {
    Optional<EventTime<?>> rule = context.eventTime();
    if (rule.isEmpty()) {
      return;
    }
    if (context.formatLevel() < FormatLevel.TIMED_ROWS) {
      throw new IllegalStateException(
          "the time of a stream needs format level %d: run this release on each process"
              .formatted(FormatLevel.TIMED_ROWS));
    }
    SourceTime<T> time =
        new SourceTime<>(
            (EventTime<T>) rule.get(),
            context.store().operatorState(),
            context.metrics().counter("future_records"),
            context.formatLevel());
    context.tells(time);
    code.tells(time);
    output.tells(time);
  }

  /** Goes on from what the state holds. */
  SourceTime(
      EventTime<T> rule,
      OperatorStateStore state,
      TaskMetrics.Counter futureRecords,
      int formatLevel)
      throws IOException {
    this.rule = rule;
    this.futureRecords = futureRecords;
    this.sendsProofs = formatLevel >= IDLE_PROOFS_LEVEL;
    this.restored = SplitWatermarks.read(state);
    this.future = new FutureTimestamps(rule.watermarks());
    ended.watermark(WatermarkValues.END);
    inputs.add(ended);
    this.current = add(WHOLE);
  }

  /** A split that the checkpoint does not know begins where the slowest of those in it is. */
  private SplitWatermark add(String id) {
    long least = restored.values().stream().min(Long::compare).orElse(WatermarkValues.UNKNOWN);
    SplitWatermark part =
        new SplitWatermark(id, rule.watermarks(), restored.getOrDefault(id, least));
    partsById.put(id, part);
    parts.add(part);
    inputs.add(part);
    return part;
  }

  private void remove(SplitWatermark part) {
    partsById.remove(part.id(), part);
    parts.remove(part);
    inputs.remove(part);
  }

  /** A split as the source's code has it. */
  InputSplit part(String id) {
    SplitWatermark whole = partsById.get(WHOLE);
    if (whole != null && !whole.hasRecords() && !id.equals(WHOLE)) {
      remove(whole);
    }
    SplitWatermark known = partsById.get(id);
    current = known == null ? add(id) : known;
    return new Split(current);
  }

  /**
   * A step of the chain begins.
   *
   * @param nowNanos by a clock that only goes forward
   * @param wall milliseconds since 1970
   */
  void step(long nowNanos, long wall) {
    nowMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos);
    wallMillis = wall;
    sawFutureRecord = false;
    if (!begun) {
      begun = true;
      judgeRestored(FutureTimestamps.limitAt(wall, rule.watermarks().maxAheadMillis()));
    }
    boolean trusted = future.step(nowMillis, wall);
    for (int i = 0; i < parts.size(); i++) {
      if (trusted) {
        parts.get(i).trustFutureRecords(future.run());
      }
      parts.get(i).step(nowMillis);
    }
    combiner.step(nowMillis, future.limit());
  }

  /**
   * If all restored watermarks are far ahead of the clock, the stream is too, unless a person has
   * asked for a rewind. If only some are, these are dropped, and the records decide again. That is
   * always safe, because the keyed tasks keep their own watermarks.
   */
  private void judgeRestored(long limit) {
    LongSummaryStatistics known =
        restored.values().stream()
            .mapToLong(Long::longValue)
            .filter(WatermarkValues::isKnown)
            .summaryStatistics();
    if (known.getCount() == 0) {
      return;
    }
    boolean ahead = known.getMax() > limit;
    if (!ahead || (known.getMin() > limit && !rule.rewinds())) {
      future.restored(Math.min(LARGEST_TIMESTAMP, known.getMax()) + rule.latenessMillis(), ahead);
      return;
    }
    restored.replaceAll((id, watermark) -> watermark > limit ? WatermarkValues.UNKNOWN : watermark);
    parts.stream()
        .filter(part -> part.watermark() > limit)
        .forEach(SplitWatermark::forgetWatermark);
    if (rule.rewinds()) {
      future.restored(wallMillis, false); // the person has said that the stream is of the present
    }
  }

  /**
   * When a record happened, in milliseconds since 1970.
   *
   * @throws BadRecordException if it has no usable timestamp
   */
  long timestampOf(T record) {
    long millis;
    try {
      millis = rule.millisOf().applyAsLong(record);
    } catch (BadRecordException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new BadRecordException(
          "the record has no usable timestamp: the timestamp function threw "
              + e.getClass().getSimpleName(),
          e);
    }
    if (millis > LARGEST_TIMESTAMP || millis < -LARGEST_TIMESTAMP) {
      throw new BadRecordException("the record's timestamp is more than 2^62 ms away from 1970");
    }
    return millis;
  }

  /**
   * A record with this timestamp is emitted.
   *
   * @return the side output to which it goes instead, if there is one
   */
  Optional<SideOutput<T>> record(long millis) {
    if (!future.isAhead(millis, nowMillis)) {
      current.record(millis);
      return Optional.empty();
    }
    sawFutureRecord = true;
    futureRecords.increment();
    current.futureRecord(millis, future.run());
    return rule.futureRecordsTo();
  }

  /** Whether the step should end, since a record may only seem ahead of an old clock reading. */
  boolean wantsClockReading() {
    return sawFutureRecord;
  }

  /**
   * Returns the watermark after a poll.
   *
   * @param idle whether the source has nothing to read right now, in any split
   */
  long polled(boolean idle) {
    if (parts.isEmpty()) {
      current = add(WHOLE); // all splits have ended, but the source has not
    }
    for (int i = 0; i < parts.size(); i++) {
      parts.get(i).polled(nowMillis, idle);
    }
    combiner.combine();
    slowest = parts.get(combiner.slowest() - 1).id();
    return combiner.watermark();
  }

  /** As of when all splits were idle, in milliseconds since 1970; see {@link WatermarkValues}. */
  long idleAsOf() {
    long asOf = combiner.idleAsOf();
    if (asOf == WatermarkValues.ACTIVE) {
      return asOf;
    }
    if (sendsProofs) {
      return wallMillis - (nowMillis - asOf);
    }
    // Receivers of 0.3.0 either wait for a sender's watermark or ignore the sender.
    return parts.stream().anyMatch(SplitWatermark::followsClock)
        ? WatermarkValues.ACTIVE
        : WatermarkValues.UNTIL_FURTHER_NOTICE;
  }

  /** How far ahead of the clock the job lets a timestamp be. */
  long maxAheadMillis() {
    return rule.watermarks().maxAheadMillis();
  }

  /** The split that holds the watermark back. Any thread, a moment old. */
  String slowest() {
    return slowest;
  }

  /** Makes the watermarks of the splits part of the task state, before a snapshot. */
  void keep(OperatorStateStore state) throws IOException {
    List<byte[]> kept = new ArrayList<>();
    for (SplitWatermark part : partsById.values()) {
      // Also of one that has promised nothing: else it would begin where the others are.
      kept.add(SplitWatermarks.encode(part.id(), part.watermark()));
    }
    state.putList(OperatorStateNames.PARTS, OperatorStateStore.Redistribution.UNION, kept);
  }

  private final class Split implements InputSplit {
    private final SplitWatermark part;

    Split(SplitWatermark part) {
      this.part = part;
    }

    @Override
    public void begin() {
      current = part;
    }

    @Override
    public void idle() {
      part.idle(0);
    }

    @Override
    public void idle(long proofAgeNanos) {
      part.idle(TimeUnit.NANOSECONDS.toMillis(Math.max(0, proofAgeNanos)));
    }

    @Override
    public void reached(long millis) {
      part.reached(millis);
    }

    @Override
    public void end() {
      part.polled(nowMillis, false); // takes in its last records
      ended.watermark(part.watermark());
      remove(part);
    }

    @Override
    public void pause(boolean holds) {
      part.pause(holds);
    }
  }
}

package io.cairn.agent.task;

import io.cairn.agent.task.time.FutureTimestamps;
import io.cairn.agent.task.time.ReportedWatermark;
import io.cairn.agent.task.time.SplitWatermark;
import io.cairn.agent.task.time.SplitWatermarks;
import io.cairn.agent.task.time.WatermarkCombiner;
import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.BadRecordException;
import io.cairn.api.EventTime;
import io.cairn.api.InputSplit;
import io.cairn.api.InputTimestamps;
import io.cairn.api.SideOutput;
import io.cairn.api.Step;
import io.cairn.api.TaskMetrics;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Generates the watermark of a source task. Each split has its own {@link SplitWatermark}, and a
 * {@link WatermarkCombiner} combines them. {@link FutureTimestamps} keeps timestamps that are far
 * in the future from advancing the watermark. Only the task's thread may use this class.
 */
public final class SourceTime<T> {

  /**
   * The largest valid timestamp. It leaves room to add a window's length without overflow, and
   * stays clear of the special values of {@link WatermarkValues}.
   */
  private static final long LARGEST_TIMESTAMP = 1L << 62;

  /** The id of the implicit split of a source that does not name its splits. */
  private static final String WHOLE = "";

  private final EventTime<T> rule;
  private final TaskMetrics.Counter futureRecords;
  private final Map<String, Long> restored;
  private final Map<String, SplitWatermark> splitsById = new TreeMap<>();
  private final List<SplitWatermark> splits = new ArrayList<>();

  /**
   * The combiner's inputs. The first one represents all ended splits together. It is followed by
   * one input for each remaining split.
   */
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

  /** The step whose results have the timestamps, or null if the source's own records have them. */
  private @Nullable Step<?, ?> step;

  /** The highest timestamp since the source last asked for it. */
  private long newest = Long.MIN_VALUE;

  /**
   * Sets up watermarks for a source, if the job has called {@code withWatermarks} on its stream.
   * This must happen before the source is opened.
   *
   * @param step the step that emits to the output, or null if the source itself does
   */
  @SuppressWarnings("unchecked") // A source's EventTime is for that source's record type.
  public static <T> void begin(
      StoreContext context, SourceCode<?> code, TaskOutput<T> output, @Nullable Step<?, ?> step)
      throws IOException {
    Optional<EventTime<?>> rule = context.eventTime();
    if (rule.isEmpty()) {
      return;
    }
    SourceTime<T> time =
        new SourceTime<>(
            (EventTime<T>) rule.get(),
            context.store().operatorState(),
            context.metrics().counter("future_records"));
    time.step = step;
    context.clocks().useWatermarks(time);
    code.useWatermarks(time);
    output.useWatermarks(time);
  }

  /** Creates a generator that continues from the watermarks in the restored operator state. */
  SourceTime(EventTime<T> rule, OperatorStateStore state, TaskMetrics.Counter futureRecords)
      throws IOException {
    this.rule = rule;
    this.futureRecords = futureRecords;
    this.restored = SplitWatermarks.read(state);
    this.future = new FutureTimestamps(rule.watermarks());
    ended.watermark(WatermarkValues.END);
    inputs.add(ended);
    this.current = add(WHOLE);
  }

  /**
   * Adds a split. If the restored checkpoint has no watermark for it, the split starts at the
   * lowest restored watermark.
   */
  private SplitWatermark add(String id) {
    long least = restored.values().stream().min(Long::compare).orElse(WatermarkValues.UNKNOWN);
    SplitWatermark split =
        new SplitWatermark(id, rule.watermarks(), restored.getOrDefault(id, least));
    splitsById.put(id, split);
    splits.add(split);
    inputs.add(split);
    return split;
  }

  private void remove(SplitWatermark split) {
    splitsById.remove(split.id(), split);
    splits.remove(split);
    inputs.remove(split);
  }

  /**
   * Returns the object through which the source's code reports a split's progress. That split
   * becomes the current one, to which the next records are attributed. The split is added if it is
   * new.
   */
  InputSplit split(String id) {
    SplitWatermark whole = splitsById.get(WHOLE);
    if (whole != null && !whole.hasRecords() && !id.equals(WHOLE)) {
      remove(whole);
    }
    SplitWatermark known = splitsById.get(id);
    current = known == null ? add(id) : known;
    return new Split(current);
  }

  /**
   * Updates the splits and the combiner at the start of a step, which is one iteration of the
   * task's main loop.
   *
   * @param nowNanos the time of a monotonic clock
   * @param wall the wall-clock time, in milliseconds since 1970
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
    for (int i = 0; i < splits.size(); i++) {
      if (trusted) {
        splits.get(i).trustFutureRecords(future.run());
      }
      splits.get(i).step(nowMillis);
    }
    combiner.step(nowMillis, future.limit());
  }

  /**
   * Decides what to do with restored watermarks that are far ahead of the wall clock.
   *
   * <p>If all restored watermarks are far ahead, the stream really has future timestamps, so the
   * watermarks are kept. If only some are far ahead, those are dropped. They are also dropped if a
   * user has asked to rewind the watermark. New records then determine these watermarks again.
   * Dropping them is always safe, because keyed tasks store their own watermarks.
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
    splits.stream()
        .filter(split -> split.watermark() > limit)
        .forEach(SplitWatermark::forgetWatermark);
    if (rule.rewinds()) {
      // By asking for a rewind, the user has said that the stream has present-day timestamps.
      future.restored(wallMillis, false);
    }
  }

  /**
   * Returns a record's timestamp, in milliseconds since 1970.
   *
   * @throws BadRecordException if the record has no usable timestamp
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
   * Registers the timestamp of a record that the current split is about to emit.
   *
   * @return the side output to which the record must be diverted. The result is present only if the
   *     timestamp is too far ahead and the job has a side output for such records.
   */
  Optional<SideOutput<T>> record(long millis) {
    if (!future.isAhead(millis, nowMillis)) {
      current.record(millis);
      newest = Math.max(newest, millis);
      return Optional.empty();
    }
    sawFutureRecord = true;
    futureRecords.increment();
    current.futureRecord(millis, future.run());
    return rule.futureRecordsTo();
  }

  /**
   * Returns whether the step should end so that the clock is read again. A timestamp may only have
   * seemed too far ahead because the last reading of the clock is old.
   */
  boolean wantsClockReading() {
    return sawFutureRecord;
  }

  /**
   * Returns the watermark after a poll.
   *
   * @param idle whether the source has nothing to read right now in any split
   */
  long polled(boolean idle) {
    if (splits.isEmpty()) {
      current = add(WHOLE); // All splits have ended, but the source has not.
    }
    for (int i = 0; i < splits.size(); i++) {
      splits.get(i).polled(nowMillis, idle);
    }
    combiner.combine();
    slowest = splits.get(combiner.slowest() - 1).id();
    return combiner.watermark();
  }

  /**
   * Returns the latest time at which all splits are known to have been idle, in milliseconds since
   * 1970. The result may also be a special value of {@link WatermarkValues}.
   */
  long idleAsOf() {
    long asOf = combiner.idleAsOf();
    if (asOf == WatermarkValues.ACTIVE) {
      return asOf;
    }
    return wallMillis - (nowMillis - asOf);
  }

  /** Returns how far the job allows a timestamp to be ahead of the wall clock. */
  long maxAheadMillis() {
    return rule.watermarks().maxAheadMillis();
  }

  /**
   * Returns the split that holds the watermark back. Any thread may call this method, and the
   * result may be slightly stale.
   */
  String slowest() {
    return slowest;
  }

  /** Writes the watermarks of the splits into the operator state, before a snapshot. */
  void keep(OperatorStateStore state) throws IOException {
    List<byte[]> kept = new ArrayList<>();
    for (SplitWatermark split : splitsById.values()) {
      // An unknown watermark is stored too. Otherwise the split would count as new after a restore,
      // and would start at the other splits' watermark.
      kept.add(SplitWatermarks.encode(split.id(), split.watermark()));
    }
    state.putList(
        OperatorStateNames.SPLIT_WATERMARKS, OperatorStateStore.Redistribution.UNION, kept);
  }

  InputTimestamps timestamps() {
    return new Timestamps();
  }

  private final class Timestamps implements InputTimestamps {
    @Override
    @SuppressWarnings("unchecked") // The rule is for the results of the step.
    public OptionalLong of(Object record) {
      try {
        List<?> timed = step == null ? List.of(record) : StepPreview.resultsOf(step, record);
        return timed.stream().mapToLong(one -> timestampOf((T) one)).min();
      } catch (Exception reportedWhenItIsEmitted) {
        return OptionalLong.empty();
      }
    }

    @Override
    public long takeNewest() {
      long taken = newest;
      newest = Long.MIN_VALUE;
      return taken;
    }

    @Override
    public void limit(long millis) {
      current.limit(millis);
    }
  }

  private final class Split implements InputSplit {
    private final SplitWatermark split;

    Split(SplitWatermark split) {
      this.split = split;
    }

    @Override
    public void begin() {
      current = split;
    }

    @Override
    public void idle() {
      split.idle(0);
    }

    @Override
    public void idle(long proofAgeNanos) {
      split.idle(TimeUnit.NANOSECONDS.toMillis(Math.max(0, proofAgeNanos)));
    }

    @Override
    public void reached(long millis) {
      split.reached(millis);
    }

    @Override
    public void end() {
      // This call makes the split's watermark reflect its last records.
      split.polled(nowMillis, false);
      ended.watermark(split.watermark());
      remove(split);
    }

    @Override
    public void pause(boolean holds) {
      split.pause(holds);
    }
  }
}

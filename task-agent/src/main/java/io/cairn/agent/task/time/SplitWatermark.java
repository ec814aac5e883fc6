package io.cairn.agent.task.time;

import io.cairn.api.Watermarks;

/**
 * Tracks the watermark of one split of a source, and whether the split is idle. Only the task's
 * thread may use this class. Timestamps and watermarks are in event time. All other times are
 * milliseconds of a monotonic clock.
 *
 * <p>A <em>proof</em> is the source's confirmation that it has read the split to its current end.
 * The split becomes idle after two proofs that are at least the idle timeout apart, with no record
 * in between. The split is known to be idle only <em>as of</em> the time of its last proof. Without
 * a new proof, neither that time nor the watermark advances.
 *
 * <p>If the job has chosen to follow the clock, each proof for an idle split advances the
 * watermark. An {@link IdleClock} estimates the split's current event time. The new watermark is
 * that estimate minus the idle timeout and the allowed out-of-orderness.
 */
public final class SplitWatermark implements WatermarkCombiner.Input {
  /**
   * If the source cannot check the split for this long, the idle timeout starts again. Such an
   * outage has probably cut off the split's producers as well, and they need time to deliver the
   * records that they have buffered.
   */
  private static final long OUTAGE_MILLIS = 3_000;

  private static final long NONE = Long.MIN_VALUE;

  private final String id;
  private final Watermarks settings;
  private IdleClock clock = new IdleClock();
  private long watermark;
  private long newest = NONE;
  private long limit = Long.MAX_VALUE;
  private long idleAsOf = WatermarkValues.ACTIVE;

  /** The newest timestamp that has been given to the {@link IdleClock}. */
  private long clocked = NONE;

  private boolean awaited;

  /** Whether the split has delivered a record in the current poll. */
  private boolean hasNewRecords;

  private long proofAgeMillis = NONE;
  private boolean paused;
  private boolean holds;

  /** Whether the last poll proved that the split was read to its end. */
  private boolean atEnd;

  /** The time of the first proof after the last record or outage. The idle timeout starts then. */
  private long atEndSince = NONE;

  private long unprovenSince = NONE;

  /**
   * The last timestamp that was far ahead of the wall clock. {@link #futureRun} is the number of
   * the {@link FutureTimestamps#run run} that this timestamp belongs to. A run is an unbroken
   * series of such future timestamps.
   */
  private long future;

  private long futureRun = NONE;

  /** Creates a split that starts at a restored watermark, or at {@link WatermarkValues#UNKNOWN}. */
  public SplitWatermark(String id, Watermarks settings, long watermark) {
    this.id = id;
    this.settings = settings;
    this.watermark = watermark;
  }

  public String id() {
    return id;
  }

  public void record(long timestamp) {
    hasNewRecords = true;
    if (timestamp > newest) {
      newest = timestamp;
    }
  }

  /**
   * Registers a timestamp that is far ahead of the wall clock. It does not make the split active,
   * because a split with only such records must not hold back the watermark of the others.
   */
  public void futureRecord(long timestamp, long run) {
    future = timestamp;
    futureRun = run;
  }

  /**
   * Treats the split's last future timestamp as an ordinary one, if it belongs to the given run.
   * The caller has decided that the timestamps of that run are genuine.
   */
  public void trustFutureRecords(long run) {
    if (futureRun == run) {
      record(future);
    }
  }

  /** See {@link io.cairn.api.InputTimestamps#limit}. */
  public void limit(long timestamp) {
    limit = timestamp;
  }

  public boolean hasRecords() {
    return newest != NONE;
  }

  /** Registers a proof of the given age. See {@link io.cairn.api.InputSplit#idle(long)}. */
  public void idle(long ageMillis) {
    proofAgeMillis = ageMillis;
  }

  /**
   * Notes that the split has nothing to emit in this poll, but gives no proof. See {@link
   * io.cairn.api.InputSplit#pause}.
   */
  public void pause(boolean holdsOthers) {
    paused = true;
    holds = holdsOthers;
  }

  /** Advances the watermark. A lower value is ignored. */
  public void reached(long millis) {
    watermark = Math.max(watermark, millis);
  }

  /** Discards the restored watermark, because it cannot be trusted. */
  public void forgetWatermark() {
    watermark = WatermarkValues.UNKNOWN;
    clock = new IdleClock();
  }

  /**
   * Gives the newest timestamp to the {@link IdleClock}, at the start of a step, which is one
   * iteration of the task's main loop. The {@link IdleClock} needs a clock reading that was taken
   * after the record was read. No such reading is available during the poll that reads the record.
   * The clock is read only when a step begins, and that may be long ago if an operator is slow.
   */
  public void step(long nowMillis) {
    if (newest > clocked) {
      clock.newest(newest, nowMillis, awaited);
      clocked = newest;
      awaited = false;
    } else if (!clock.isSet() && WatermarkValues.isKnown(watermark)) {
      // After a restore, the estimate starts from the restored watermark even if no record arrives.
      clock.newest(watermark + settings.outOfOrdernessMillis(), nowMillis, false);
    }
  }

  /**
   * Updates the watermark and the idle status from what the source has reported during a poll.
   *
   * @param nowMillis a reading of the clock that was taken before the poll began
   * @param sourceAtEnd whether the poll reported that there is nothing to read in any split
   */
  public void polled(long nowMillis, boolean sourceAtEnd) {
    if (hasNewRecords) {
      awaited |= atEnd && newest > clocked;
      atEndSince = NONE;
    }
    if (Math.min(newest, limit) != NONE) {
      reached(Math.min(newest, limit) - settings.outOfOrdernessMillis());
    }
    long age = proofAgeMillis == NONE && sourceAtEnd ? 0 : proofAgeMillis;
    atEnd = age != NONE && !paused;
    if (paused) {
      unprovenSince = unprovenSince == NONE ? nowMillis : unprovenSince;
      atEndSince = !holds || nowMillis - unprovenSince >= OUTAGE_MILLIS ? NONE : atEndSince;
    }
    if (atEndSince == NONE) {
      idleAsOf = paused && !holds ? nowMillis : WatermarkValues.ACTIVE;
    }
    if (atEnd) {
      proved(nowMillis - age, nowMillis);
    }
    hasNewRecords = false;
    paused = false;
    proofAgeMillis = NONE;
  }

  private void proved(long asOfMillis, long nowMillis) {
    unprovenSince = NONE;
    atEndSince = atEndSince == NONE ? nowMillis : atEndSince;
    if (asOfMillis - atEndSince < settings.idleTimeoutMillis()) {
      return;
    }
    idleAsOf = Math.max(idleAsOf, asOfMillis);
    if (followsClock()) {
      reached(
          clock.eventTimeAt(asOfMillis)
              - settings.idleTimeoutMillis()
              - settings.outOfOrdernessMillis());
    }
  }

  /** Returns whether proofs advance this split's watermark once the idle timeout has passed. */
  private boolean followsClock() {
    return atEndSince != NONE && clock.isSet() && !settings.waitsWhenIdle();
  }

  @Override
  public long watermark() {
    return watermark;
  }

  @Override
  public long idleAsOf() {
    return idleAsOf;
  }
}

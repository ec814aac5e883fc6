package io.cairn.agent.task;

import io.cairn.api.Watermarks;

/**
 * The watermark of one split, and whether the split is idle. Of the task's thread. Times other than
 * timestamps are milliseconds of a clock that only goes forward.
 *
 * <p>The split becomes idle when the source has proved, an idle timeout apart, that it is read to
 * its end, with no record in between. It is idle only <em>as of</em> the last proof: without a new
 * one nothing here moves. Unless the job waits when idle, each proof advances the split's watermark
 * by its {@link IdleClock}, less the idle timeout and the allowed delay.
 */
final class SplitWatermark implements WatermarkCombiner.Input {
  /**
   * When the source cannot tell for this long, the idle timeout begins anew. The producers were
   * probably cut off as well, and need their time to deliver what they have kept.
   */
  private static final long OUTAGE_MILLIS = 3_000;

  private static final long NONE = Long.MIN_VALUE;

  private final String id;
  private final Watermarks settings;
  private IdleClock clock = new IdleClock();
  private long promised;
  private long newest = NONE;
  private long idleAsOf = WatermarkValues.ACTIVE;

  /** The newest timestamp that the clock knows, and whether a newer one was waited for. */
  private long clocked = NONE;

  private boolean awaited;

  /** What the source has said in this poll. */
  private boolean heard;

  private long proofAgeMillis = NONE;
  private boolean paused;
  private boolean holds;

  /** Whether the last poll proved the end. */
  private boolean atEnd;

  /** When the end was first proved after the last record or outage. */
  private long quietSince = NONE;

  private long unprovenSince = NONE;

  /** The last timestamp that was far ahead of the clock, and its {@link FutureTimestamps#run}. */
  private long future;

  private long futureRun = NONE;

  /** Begins with the watermark of a checkpoint, or with {@link WatermarkValues#UNKNOWN}. */
  SplitWatermark(String id, Watermarks settings, long promised) {
    this.id = id;
    this.settings = settings;
    this.promised = promised;
  }

  String id() {
    return id;
  }

  void record(long timestamp) {
    heard = true;
    if (timestamp > newest) {
      newest = timestamp;
    }
  }

  /** Such a record is no sign of life: a split that has only these must not hold the others. */
  void futureRecord(long timestamp, long run) {
    future = timestamp;
    futureRun = run;
  }

  /** The future records of this run have turned out to be the stream itself. */
  void trustFutureRecords(long run) {
    if (futureRun == run) {
      record(future);
    }
  }

  boolean hasRecords() {
    return newest != NONE;
  }

  /** See {@link io.cairn.api.InputSplit#idle(long)}. */
  void idle(long ageMillis) {
    proofAgeMillis = ageMillis;
  }

  /** See {@link io.cairn.api.InputSplit#pause}. */
  void pause(boolean holdsOthers) {
    paused = true;
    holds = holdsOthers;
  }

  /** The source knows that nothing older comes. */
  void reached(long millis) {
    promised = Math.max(promised, millis);
  }

  /** The restored watermark is not to be trusted. */
  void forgetWatermark() {
    promised = WatermarkValues.UNKNOWN;
    clock = new IdleClock();
  }

  /**
   * A step of the chain begins. Records are dated here and not in their poll, because a step reads
   * the clock only at its beginning, and a slow operator can make it last long.
   */
  void step(long nowMillis) {
    if (newest > clocked) {
      clock.newest(newest, nowMillis, awaited);
      clocked = newest;
      awaited = false;
    } else if (!clock.isSet() && WatermarkValues.isKnown(promised)) {
      // After a restart the clock goes on from the checkpoint, even if no record ever comes.
      clock.newest(promised + settings.outOfOrdernessMillis(), nowMillis, false);
    }
  }

  /**
   * Takes in what the source has said in a poll.
   *
   * @param nowMillis not after the poll began
   * @param sourceAtEnd whether the poll has said that there is nothing to read in any split
   */
  void polled(long nowMillis, boolean sourceAtEnd) {
    if (heard) {
      awaited |= atEnd && newest > clocked;
      reached(newest - settings.outOfOrdernessMillis());
      quietSince = NONE;
    }
    long age = proofAgeMillis == NONE && sourceAtEnd ? 0 : proofAgeMillis;
    atEnd = age != NONE && !paused;
    if (paused) {
      unprovenSince = unprovenSince == NONE ? nowMillis : unprovenSince;
      quietSince = !holds || nowMillis - unprovenSince >= OUTAGE_MILLIS ? NONE : quietSince;
    }
    if (quietSince == NONE) {
      idleAsOf = paused && !holds ? nowMillis : WatermarkValues.ACTIVE;
    }
    if (atEnd) {
      proved(nowMillis - age, nowMillis);
    }
    heard = false;
    paused = false;
    proofAgeMillis = NONE;
  }

  private void proved(long asOfMillis, long nowMillis) {
    unprovenSince = NONE;
    quietSince = quietSince == NONE ? nowMillis : quietSince;
    if (asOfMillis - quietSince < settings.idleTimeoutMillis()) {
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

  /** Whether proofs of the end advance the watermark. */
  boolean followsClock() {
    return quietSince != NONE && clock.isSet() && !settings.waitsWhenIdle();
  }

  @Override
  public long watermark() {
    return promised;
  }

  @Override
  public long idleAsOf() {
    return idleAsOf;
  }
}

package io.cairn.agent.task;

import io.cairn.api.Watermarks;
import java.util.concurrent.TimeUnit;

/**
 * Decides which timestamps of a source task are too far ahead of the clock to move the watermark.
 * Of the task's thread.
 *
 * <p>A wrong date must not move it, but a job that replays or generates future dates has no other
 * ones. They differ in their company. A <em>run</em> is a series of future timestamps with no sane
 * one in between. Unless the job has set a firm limit, the stream is trusted to live in the future
 * when a run advances, has lasted a while, and either is all that the source has ever seen, or
 * continues the sane timestamps without a leap. A device with a wrong clock leaps, so it is not
 * trusted however much it sends. Waiting for this evidence delays results, and loses no record.
 */
final class FutureTimestamps {
  /** A clock before the year 2000 has not been set, or is that of a test. */
  private static final long EARLIEST_CLOCK_MILLIS = 946_684_800_000L;

  /** More than a year: timestamps that are further apart are not of the same series. */
  private static final long LEAP_MILLIS = TimeUnit.DAYS.toMillis(400);

  /** A run is judged when it has lasted so long, or has advanced so often. */
  private static final long PROBATION_MILLIS = 10_000;

  private static final int PROBATION_ADVANCES = 10_000;

  /** How often a run must advance if it is all there is, and if it follows sane timestamps. */
  private static final int ADVANCES_ALONE = 2;

  private static final int ADVANCES_AFTER_SANE = 16;

  /** A run continues the sane timestamps if it begins within so many of its own mean steps. */
  private static final int STEPS_OF_A_GAP = 4;

  private static final long NONE = Long.MIN_VALUE;

  private final Watermarks settings;
  private long limit = Long.MAX_VALUE;
  private long newestSane = NONE;
  private boolean trusted;

  private long run;
  private boolean inRun;
  private long runSince;
  private long runLeast;
  private long runLast;
  private long runAdvances;

  FutureTimestamps(Watermarks settings) {
    this.settings = settings;
  }

  /** The latest timestamp that is not far ahead of this reading of the wall clock. */
  static long limitAt(long wallMillis, long maxAheadMillis) {
    return wallMillis < EARLIEST_CLOCK_MILLIS || maxAheadMillis == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : wallMillis + maxAheadMillis;
  }

  /**
   * The source had come this far in the restored checkpoint.
   *
   * @param ahead whether that is far ahead of the clock
   */
  void restored(long timestamp, boolean ahead) {
    newestSane = timestamp;
    trusted = ahead && settings.detectsFutureStreams();
  }

  /**
   * A step of the chain begins.
   *
   * @param nowMillis by a clock that only goes forward
   * @return whether the present {@link #run} is trusted from now on
   */
  boolean step(long nowMillis, long wallMillis) {
    boolean trusts = inRun && settings.detectsFutureStreams() && isConvincing(nowMillis);
    if (trusts) {
      inRun = false;
      newestSane = runLast;
    }
    trusted = (trusted || trusts) && newestSane > wallMillis; // until the clock has caught up
    limit = limitAt(wallMillis, settings.maxAheadMillis());
    if (trusted) {
      limit = Math.max(limit, newestSane + LEAP_MILLIS);
    }
    return trusts;
  }

  private boolean isConvincing(long nowMillis) {
    if (nowMillis - runSince < PROBATION_MILLIS && runAdvances < PROBATION_ADVANCES) {
      return false;
    }
    if (newestSane == NONE) {
      return runAdvances >= ADVANCES_ALONE;
    }
    if (runAdvances < ADVANCES_AFTER_SANE) {
      return false;
    }
    long meanStep = (runLast - runLeast) / runAdvances;
    return trusted
        || runLeast - newestSane <= Math.max(settings.maxAheadMillis(), STEPS_OF_A_GAP * meanStep);
  }

  /** Takes note of a record's timestamp, and says whether it is too far ahead. */
  boolean isAhead(long timestamp, long nowMillis) {
    if (timestamp <= limit) {
      inRun = false;
      newestSane = Math.max(newestSane, timestamp);
      return false;
    }
    if (!inRun || Math.abs(timestamp - runLast) > LEAP_MILLIS) {
      inRun = true;
      run++;
      runSince = nowMillis;
      runLeast = timestamp;
      runAdvances = 0;
    } else if (timestamp > runLast) {
      runAdvances++;
    }
    runLeast = Math.min(runLeast, timestamp);
    runLast = timestamp;
    return true;
  }

  /** The number of the present run. */
  long run() {
    return run;
  }

  /** The latest timestamp that moves the watermark now. */
  long limit() {
    return limit;
  }
}

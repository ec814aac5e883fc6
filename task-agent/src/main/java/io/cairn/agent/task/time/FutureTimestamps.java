package io.cairn.agent.task.time;

import io.cairn.api.Watermarks;
import java.util.concurrent.TimeUnit;

/**
 * Decides which timestamps of a source task must not advance the watermark, because they are too
 * far ahead of the wall clock. Only the task's thread may use this class.
 *
 * <p>One wrong date must not advance the watermark, because all later records would then be late.
 * But a job that generates or replays future dates has no other timestamps, and its watermark must
 * advance. To tell the two cases apart, this class uses two terms. A timestamp is <em>sane</em> if
 * it is not further ahead of the wall clock than a limit that the job configures. A <em>run</em> is
 * a series of timestamps beyond that limit with no sane timestamp in between.
 *
 * <p>A <em>trusted</em> run advances the watermark. If the job has declared its limit to be firm,
 * no run is ever trusted. Otherwise a run becomes trusted when all of these conditions hold:
 *
 * <ul>
 *   <li>Its timestamps increase.
 *   <li>It has lasted long enough.
 *   <li>The source has never seen a sane timestamp, or the run continues the sane timestamps
 *       without a large gap.
 * </ul>
 *
 * <p>A device with a wrong clock causes a large gap, so its timestamps are never trusted, however
 * many records it sends. Waiting for these conditions delays results but loses no record.
 */
public final class FutureTimestamps {
  /**
   * The start of the year 2000. A clock that shows an earlier time is unset or belongs to a test.
   */
  private static final long EARLIEST_CLOCK_MILLIS = 946_684_800_000L;

  /** Timestamps that are further apart than this, a little over a year, are not in the same run. */
  private static final long LEAP_MILLIS = TimeUnit.DAYS.toMillis(400);

  /**
   * A run is judged once it has lasted this long, or once its timestamps have increased {@link
   * #PROBATION_ADVANCES} times.
   */
  private static final long PROBATION_MILLIS = 10_000;

  private static final int PROBATION_ADVANCES = 10_000;

  /**
   * How many times a run's timestamps must increase before the run is trusted, if the source has
   * never seen a sane timestamp. If the source has seen one, {@link #ADVANCES_AFTER_SANE} applies.
   */
  private static final int ADVANCES_ALONE = 2;

  private static final int ADVANCES_AFTER_SANE = 16;

  /**
   * A run counts as continuing the sane timestamps if it begins at most this many steps after the
   * newest sane timestamp. A step here is the mean increase from one of the run's timestamps to the
   * next.
   */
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

  public FutureTimestamps(Watermarks settings) {
    this.settings = settings;
  }

  /** Returns the latest timestamp that is sane at the given wall-clock time. */
  public static long limitAt(long wallMillis, long maxAheadMillis) {
    return wallMillis < EARLIEST_CLOCK_MILLIS || maxAheadMillis == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : wallMillis + maxAheadMillis;
  }

  /**
   * Sets the newest timestamp that the source had reached in the restored checkpoint.
   *
   * @param ahead whether that timestamp is far ahead of the wall clock
   */
  public void restored(long timestamp, boolean ahead) {
    newestSane = timestamp;
    trusted = ahead && settings.detectsFutureStreams();
  }

  /**
   * Judges the current run and updates the limit. It is called at the start of each iteration of
   * the task's main loop.
   *
   * @param nowMillis the time of a monotonic clock
   * @return whether the current {@link #run} has just become trusted
   */
  public boolean step(long nowMillis, long wallMillis) {
    boolean trusts = inRun && settings.detectsFutureStreams() && isConvincing(nowMillis);
    if (trusts) {
      inRun = false;
      newestSane = runLast;
    }
    // The trust ends when the wall clock has caught up with the timestamps.
    trusted = (trusted || trusts) && newestSane > wallMillis;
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

  /** Registers a record's timestamp, and returns whether it is too far ahead. */
  public boolean isAhead(long timestamp, long nowMillis) {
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

  /** Returns the sequence number of the current run. */
  public long run() {
    return run;
  }

  /** Returns the latest timestamp that may advance the watermark now. */
  public long limit() {
    return limit;
  }
}

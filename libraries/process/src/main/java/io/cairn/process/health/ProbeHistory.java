package io.cairn.process.health;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Turns the results of repeated probes into a {@link Reading}. A probe that hangs counts while it
 * hangs. This class is thread-safe, and has no thread of its own.
 *
 * <p>A pause of the whole process must not look like a hanging probe. The time between two calls
 * therefore counts only up to {@link #LONGEST_STEP_MILLIS}, and somebody must ask for the reading
 * more often than that.
 */
public final class ProbeHistory {
  /** The reason that a reading gives for a slow probe. */
  public static final String NO_ANSWER = "it does not answer";

  /** A probe that takes this long has failed. A shorter delay may only mean high load. */
  static final long SLOW_MILLIS = 3_000;

  /** So many passes in a row end a trouble. With half of all probes failing, they are rare. */
  static final int PASSES = 10;

  /** For this long, a probe may wait behind other work that makes progress. */
  static final long QUEUED_MILLIS = 25_000;

  /**
   * A probe that warms up may take this long. A first write to HDFS may wait 8 s for a second
   * replica, and up to 14 s for a frozen DataNode.
   */
  static final long WARM_UP_MILLIS = 25_000;

  private static final long LONGEST_STEP_MILLIS = 2_000;

  /** Each request to an object store costs money, so a healthy resource is probed rarely. */
  public static final long PAUSE_MILLIS = 3_000;

  private static final long PAUSE_IN_TROUBLE_MILLIS = 300;
  private static final long NONE = -1;

  private final LongSupplier nanoClock;
  private long lastNanos;

  /** The time that has counted so far. The other times are values of this one. */
  private long nowMillis;

  private long begunMillis = NONE;
  private long waitsSinceMillis;
  private long troubleSinceMillis = NONE;
  private long healthySinceMillis = NONE;
  private long failingMillis;

  /** While a probe warms up, this is the value that {@link #healthySinceMillis} had before. */
  private long healthyBeforeMillis = NONE;

  private int passes;
  private boolean first = true;
  private String why = "";

  /** Creates an empty history. The clock must be monotonic. */
  public ProbeHistory(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.lastNanos = nanoClock.getAsLong();
  }

  /** Records the start of a probe. Only one may run at a time. */
  public synchronized void begun() {
    advance();
    begunMillis = nowMillis;
    waitsSinceMillis = nowMillis;
  }

  /** Records that the resource has done much other work, behind which the probe may be queued. */
  public synchronized void busy() {
    advance();
    if (begunMillis != NONE && nowMillis - begunMillis < QUEUED_MILLIS) {
      waitsSinceMillis = nowMillis;
    }
  }

  /**
   * Records that the present probe begins work that is slow only the first time. The probe still
   * counts while it hangs. But if it passes within {@link #WARM_UP_MILLIS}, its delay is forgotten.
   * That does not apply if the resource is already in trouble.
   */
  public synchronized void warmsUp() {
    advance();
    healthyBeforeMillis = troubleSinceMillis == NONE ? healthySinceMillis : NONE;
  }

  /** Records the end of a probe, with what is wrong, or with an empty string if it has passed. */
  public synchronized void ended(String failure) {
    advance();
    if (!failure.isEmpty()) {
      fail(failure);
    } else if (first) {
      // The first probe may be slow, because it loads classes and opens connections.
      healthySinceMillis = -Reading.ALWAYS;
      endTrouble();
    } else if (healthyBeforeMillis != NONE && nowMillis - begunMillis < WARM_UP_MILLIS) {
      healthySinceMillis = healthyBeforeMillis;
      endTrouble();
    } else if (!isOverdue()) {
      healthySinceMillis = healthySinceMillis == NONE ? nowMillis : healthySinceMillis;
      if (troubleSinceMillis != NONE && ++passes >= PASSES) {
        endTrouble();
      }
    }
    first = false;
    healthyBeforeMillis = NONE;
    begunMillis = NONE;
  }

  /** Returns the pause before the next probe. */
  public synchronized long pauseMillis() {
    return troubleSinceMillis == NONE ? PAUSE_MILLIS : PAUSE_IN_TROUBLE_MILLIS;
  }

  /** Returns what the probes have shown up to now. */
  public synchronized Reading reading() {
    advance();
    return new Reading(since(troubleSinceMillis), failingMillis, since(healthySinceMillis), why);
  }

  private long since(long millis) {
    return millis == NONE ? 0 : Math.min(Reading.ALWAYS, Math.max(1, nowMillis - millis));
  }

  private void advance() {
    long passed = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - lastNanos);
    lastNanos += TimeUnit.MILLISECONDS.toNanos(passed);
    long step = Math.min(passed, LONGEST_STEP_MILLIS);
    nowMillis += step;
    if (isFailing()) {
      failingMillis += step;
      why = isOverdue() ? NO_ANSWER : why;
    } else if (isOverdue()) {
      fail(NO_ANSWER);
    } else if (begunMillis == NONE) {
      failingMillis = Math.max(0, failingMillis - step);
    }
  }

  private boolean isFailing() {
    return troubleSinceMillis != NONE && healthySinceMillis == NONE;
  }

  private boolean isOverdue() {
    return begunMillis != NONE && nowMillis - waitsSinceMillis >= SLOW_MILLIS;
  }

  private void fail(String failure) {
    failingMillis += isFailing() ? 0 : nowMillis - waitsSinceMillis;
    troubleSinceMillis = troubleSinceMillis == NONE ? waitsSinceMillis : troubleSinceMillis;
    healthySinceMillis = NONE;
    passes = 0;
    why = failure;
  }

  private void endTrouble() {
    troubleSinceMillis = NONE;
    failingMillis = 0;
    why = "";
  }
}

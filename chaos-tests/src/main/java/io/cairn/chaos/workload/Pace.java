package io.cairn.chaos.workload;

import java.time.Duration;
import java.util.Map;
import java.util.Random;

/**
 * How fast records come to a ledger, and how fast it takes them.
 *
 * @param perSecond while its sources do not pause
 * @param work so long a record keeps its operator busy
 * @param pause sources read for so long, and then nothing for as long
 * @param skewed whether at times nearly all records have the same key
 * @param overtaking whether barriers wait for no record
 */
record Pace(long perSecond, Duration work, Duration pause, boolean skewed, boolean overtaking) {
  static final Pace STEADY = new Pace(500, Duration.ZERO, Duration.ZERO, false, true);

  private static final int[] WORK_MILLIS = {10, 25, 50};

  /** Longer than all that is under way lasts. */
  private static final Duration PAUSE = Duration.ofSeconds(12);

  /** Sources that are much faster than their operator, so that they wait for it. */
  static Pace slow(long seed) {
    Random random = new Random(seed);
    return new Pace(
        500,
        Duration.ofMillis(WORK_MILLIS[random.nextInt(WORK_MILLIS.length)]),
        random.nextBoolean() ? PAUSE : Duration.ZERO,
        random.nextBoolean(),
        random.nextBoolean());
  }

  /** What the job is told. */
  Map<String, String> arguments() {
    return Map.of(
        RecordLedger.RATE, Long.toString(perSecond),
        RecordLedger.WORK, Long.toString(work.toMillis()),
        RecordLedger.PAUSE, Long.toString(pause.toMillis()),
        RecordLedger.SKEWED, Boolean.toString(skewed));
  }
}

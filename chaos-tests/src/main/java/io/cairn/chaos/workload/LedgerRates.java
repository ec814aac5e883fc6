package io.cairn.chaos.workload;

import java.time.Duration;
import java.util.Map;
import java.util.Random;

/**
 * The settings that determine how fast a {@link RecordLedger} job emits and processes records.
 *
 * @param perSecond the rate of records while the sources are not pausing
 * @param work how long the operator spends on each record
 * @param pause the sources alternately read and pause for this long; zero means that they never
 *     pause
 * @param skewed whether there are phases in which nearly all records have the same key
 * @param unaligned whether all checkpoints are unaligned
 * @param paddingBytes the bytes that each record carries between tasks, besides its number
 */
record LedgerRates(
    long perSecond,
    Duration work,
    Duration pause,
    boolean skewed,
    boolean unaligned,
    int paddingBytes) {
  static final LedgerRates STEADY =
      new LedgerRates(500, Duration.ZERO, Duration.ZERO, false, true, 0);

  /** Few records, none of which fits into a small packet. */
  static final LedgerRates WIDE =
      new LedgerRates(40, Duration.ZERO, Duration.ZERO, false, false, 2_000);

  private static final int[] WORK_MILLIS = {10, 25, 50};

  /**
   * How long the sources pause. This is long enough for the job to process all in-flight records.
   */
  private static final Duration PAUSE = Duration.ofSeconds(12);

  /**
   * Returns random settings in which the sources are much faster than the operator, which causes
   * backpressure.
   */
  static LedgerRates slow(long seed) {
    Random random = new Random(seed);
    return new LedgerRates(
        500,
        Duration.ofMillis(WORK_MILLIS[random.nextInt(WORK_MILLIS.length)]),
        random.nextBoolean() ? PAUSE : Duration.ZERO,
        random.nextBoolean(),
        random.nextBoolean(),
        0);
  }

  /** Returns these settings as job arguments. */
  Map<String, String> arguments() {
    return Map.of(
        RecordLedger.RATE, Long.toString(perSecond),
        RecordLedger.WORK, Long.toString(work.toMillis()),
        RecordLedger.PAUSE, Long.toString(pause.toMillis()),
        RecordLedger.PADDING_BYTES, Integer.toString(paddingBytes),
        RecordLedger.SKEWED, Boolean.toString(skewed));
  }
}

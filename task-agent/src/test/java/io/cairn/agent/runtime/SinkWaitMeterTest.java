package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.protocol.WaitHistogram;
import io.cairn.protocol.v1.SinkWaits;
import org.junit.jupiter.api.Test;

final class SinkWaitMeterTest {
  private static final long MILLI = 1_000_000;

  private final SinkWaitMeter meter = new SinkWaitMeter(0);
  private long records;

  /** One record arrives in each millisecond of this period. */
  private void arrive(long fromMillis, long toMillis) {
    for (long at = fromMillis; at < toMillis; at++) {
      meter.received(++records, at * MILLI);
    }
  }

  private WaitHistogram waits(long nowMillis) {
    return WaitHistogram.of(meter.take(nowMillis * MILLI).getSinceRead());
  }

  @Test
  void aRecordWaitsFromItsSourceAndNotFromItsArrival() {
    meter.barrier(1, 0, 300 * MILLI);
    arrive(300, 1_300);
    meter.barrier(2, 1_000 * MILLI, 1_300 * MILLI);
    meter.committed(2, 1_400 * MILLI);

    SinkWaits report = meter.take(1_400 * MILLI);

    WaitHistogram waits = WaitHistogram.of(report.getSinceRead());
    assertEquals(1_000, waits.records());
    assertEquals(900, waits.quantileMillis(0.5), 25);
    assertEquals(1_390, waits.quantileMillis(0.99), 50);
    assertEquals(400, WaitHistogram.of(report.getSinceCheckpoint()).quantileMillis(0.5), 36);
    assertEquals(0, waits(1_500).records(), "each wait is reported once");
  }

  @Test
  void theResultsOfAWindowCountFromTheirRelease() {
    meter.received(50, 900 * MILLI);
    meter.barrier(1, 1_000 * MILLI, 1_000 * MILLI);
    meter.committed(1, 1_020 * MILLI);

    assertEquals(120, waits(1_020).quantileMillis(0.99), 11);
  }

  @Test
  void outputWaitsFromItsArrivalUntilALaterCheckpointCommitsIt() {
    assertEquals(0, meter.take(100 * MILLI).getOldestMillis());
    arrive(100, 200);
    assertEquals(400, meter.take(500 * MILLI).getOldestMillis());
    meter.barrier(1, 1_000 * MILLI, 1_000 * MILLI);
    meter.barrier(2, 2_000 * MILLI, 2_000 * MILLI);
    assertEquals(2_400, (double) meter.take(2_500 * MILLI).getOldestMillis(), 1);
    meter.committed(2, 3_000 * MILLI);

    SinkWaits report = meter.take(3_000 * MILLI);

    assertEquals(0, report.getOldestMillis());
    assertEquals(100, WaitHistogram.of(report.getSinceRead()).records());
  }

  @Test
  void anOutageOfAHundredThousandCheckpointsLosesNoRecordAndNoAge() {
    for (long id = 1; id <= 100_000; id++) {
      meter.received(++records, (20 * id - 10) * MILLI);
      meter.barrier(id, 20 * id * MILLI, 20 * id * MILLI);
    }
    meter.committed(100_000, 2_000_000 * MILLI);

    WaitHistogram waits = waits(2_000_000);

    assertEquals(100_000, waits.records());
    assertEquals(1_000_000, waits.quantileMillis(0.5), 40_000);
  }
}

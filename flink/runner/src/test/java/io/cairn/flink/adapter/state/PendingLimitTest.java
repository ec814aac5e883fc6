package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class PendingLimitTest {
  private long nanos;

  private void passSeconds(double seconds) {
    nanos += (long) (seconds * 1e9);
  }

  @Test
  void theLimitHasFallenBeforeTheSnapshotIsDue() {
    PendingLimit limit = new PendingLimit(Duration.ofSeconds(10), () -> nanos);
    assertEquals(PendingLimit.MOST_ROWS, limit.rows());
    passSeconds(10);
    assertEquals(PendingLimit.USUAL_ROWS, limit.rows());
    limit.snapshot();
    passSeconds(8.5);
    assertTrue(PendingLimit.LEAST_ROWS < limit.rows() && limit.rows() < PendingLimit.MOST_ROWS);
    passSeconds(1);
    assertEquals(PendingLimit.LEAST_ROWS, limit.rows());
    passSeconds(0.5);
    limit.snapshot();
    assertEquals(PendingLimit.MOST_ROWS, limit.rows());
  }

  @Test
  void aShorterIntervalCountsAtOnceAndALongerOneWhenItRepeats() {
    PendingLimit limit = new PendingLimit(Duration.ofDays(1_000_000), () -> nanos);
    passSeconds(1);
    limit.snapshot();
    passSeconds(0.95);
    assertEquals(PendingLimit.LEAST_ROWS, limit.rows());
    passSeconds(60);
    limit.snapshot();
    passSeconds(0.95);
    assertEquals(PendingLimit.LEAST_ROWS, limit.rows());
    passSeconds(60);
    limit.snapshot();
    passSeconds(0.95);
    assertEquals(PendingLimit.MOST_ROWS, limit.rows());
  }

  @Test
  void theLowestLimitDoesNotLastIfNoSnapshotComes() {
    assertEquals(PendingLimit.MOST_ROWS, new PendingLimit(Duration.ZERO, () -> nanos).rows());
    PendingLimit limit = new PendingLimit(Duration.ofSeconds(10), () -> nanos);
    passSeconds(10);
    limit.snapshot();
    passSeconds(19);
    assertEquals(PendingLimit.LEAST_ROWS, limit.rows());
    passSeconds(1);
    assertEquals(PendingLimit.MOST_ROWS, limit.rows());
  }
}

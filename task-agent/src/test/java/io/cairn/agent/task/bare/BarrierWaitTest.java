package io.cairn.agent.task.bare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class BarrierWaitTest {
  private final BarrierWait wait = new BarrierWait();

  private long remainingMillis(long checkpointId, long nowMillis) {
    return TimeUnit.NANOSECONDS.toMillis(
        wait.remainingNanos(checkpointId, TimeUnit.MILLISECONDS.toNanos(nowMillis)));
  }

  @Test
  void aSlowTaskWaitsOnceForEachCheckpoint() {
    wait.continuesAfter(1, 0);
    assertEquals(40, remainingMillis(7, 20));
    assertEquals(10, remainingMillis(7, 50));
    assertEquals(0, remainingMillis(7, 60));
    assertEquals(0, remainingMillis(7, 900));
    assertEquals(40, remainingMillis(8, 1_000));
  }

  @Test
  void theWaitIsBoundedAndEndsWithTheSnapshot() {
    wait.continuesAfter(1, 0);
    assertEquals(50, remainingMillis(7, 60_000));
    assertEquals(0, remainingMillis(0, 60_001));
  }

  @Test
  void aFastTaskDoesNotWaitEvenAfterAnIdleTime() {
    wait.continuesAfter(1_000, 0);
    assertEquals(0, remainingMillis(7, 20));
    assertEquals(0, remainingMillis(8, 60_000));
  }
}

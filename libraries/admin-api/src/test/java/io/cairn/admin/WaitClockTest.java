package io.cairn.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class WaitClockTest {
  private long nowNanos = 1_000;
  private boolean busy;
  private final WaitClock clock = new WaitClock(() -> nowNanos, () -> busy, Duration.ofSeconds(60));

  private long waitedMillisAfter(long millis) {
    nowNanos += Duration.ofMillis(millis).toNanos();
    return Duration.ofNanos(clock.waitedNanos()).toMillis();
  }

  @Test
  void timeInWhichTheClientWorksDoesNotCount() {
    assertEquals(50, waitedMillisAfter(50));
    busy = true;
    assertEquals(50, waitedMillisAfter(50));
    busy = false;
    assertEquals(80, waitedMillisAfter(30));
  }

  @Test
  void timeInWhichTheProcessDoesNotRunCountsAsOneTick() {
    assertEquals(50, waitedMillisAfter(20_000));
  }

  @Test
  void aClientThatIsAlwaysBusyStillComesToAnEnd() {
    busy = true;
    assertEquals(0, waitedMillisAfter(60_000));
    assertEquals(4_000, waitedMillisAfter(4_000));
  }
}

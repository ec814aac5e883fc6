package io.cairn.localcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepTimeoutTest {
  private long nanos;
  private ThreadTimes times = ThreadTimes.NONE;
  private final StepTimeout timeout =
      new StepTimeout(Duration.ofSeconds(60), () -> nanos, () -> Map.of("thread", times));

  @ParameterizedTest(name = "{0} running and {1} waiting: {2} s")
  @CsvSource({"0, 0, 60", "100, 0, 60", "25, 75, 240", "0, 100, 1800"})
  void theTimeoutIsAsMuchLongerAsTheProcessesAreSlowerButHasAnEnd(
      long running, long waiting, long seconds) {
    while (!timeout.hasExpired()) {
      nanos += TimeUnit.SECONDS.toNanos(1);
      times = new ThreadTimes(times.runningNanos() + running, times.waitingNanos() + waiting);
    }
    assertEquals((double) seconds, (double) timeout.elapsedSeconds(), 5);
  }

  @Test
  void aSuspendedMachineDoesNotUseTheTimeUp() {
    nanos += TimeUnit.HOURS.toNanos(1);
    assertFalse(timeout.hasExpired());
  }
}

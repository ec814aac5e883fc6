package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class IdleWatchTest {
  private final List<Long> woken = new ArrayList<>();
  private long records;
  private boolean open;
  private long nanos;
  private long checkpoint;
  private final IdleWatch watch = new IdleWatch(() -> records, () -> open, () -> nanos, woken::add);

  /** Passes barriers until the chain is idle, and returns how many that took, or 1,000. */
  private int barriersUntilIdle(long everyMillis) {
    int barriers = 0;
    do {
      nanos += TimeUnit.MILLISECONDS.toNanos(everyMillis);
      barriers++;
    } while (!watch.isIdleAt(++checkpoint) && barriers < 1_000);
    return barriers;
  }

  @Test
  void aChainIsIdleOnlyAfterSeveralBarriersAndSomeTime() {
    records++;
    assertEquals(1 + 100, barriersUntilIdle(20));
    records++;
    assertEquals(1 + IdleWatch.QUIET_BARRIERS, barriersUntilIdle(5_000));
    open = true;
    assertEquals(1_000, barriersUntilIdle(5_000));
  }

  @Test
  void onlyTheFirstRecordAfterAnIdleBarrierIsReported() {
    records++;
    watch.turnEnded();
    var unused = barriersUntilIdle(1_000);
    watch.turnEnded();
    assertEquals(List.of(), woken);
    for (int i = 0; i < 3; i++) {
      records++;
      watch.turnEnded();
    }
    assertEquals(List.of(checkpoint), woken);
  }
}

package io.cairn.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.FaultHandler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeapWatchTest {
  private int livePercent;
  private long pausedMillis;
  private boolean zgc;

  /** Garbage fills whatever is not live. */
  private final HeapWatch heap =
      new HeapWatch(
          new HeapWatch.Heap() {
            @Override
            public boolean isFree(int percent) {
              return false;
            }

            @Override
            public boolean canAllocate(int percent) {
              return livePercent + percent <= 100;
            }

            @Override
            public long pausedMillis() {
              return pausedMillis;
            }

            @Override
            public boolean failsTrialsEarly() {
              return zgc;
            }
          });

  private void looks(int count, int live) {
    livePercent = live;
    for (int i = 0; i < count; i++) {
      heap.runTrial();
      heap.look();
    }
  }

  @Test
  void aHeapThatIsOnlyWellFilledIsNotExhausted() {
    looks(1_000, 94);
    assertFalse(heap.isExhausted());
  }

  @Test
  void aTrialThatFailsByChanceEndsNoProcessWhoseTasksGoOn() {
    looks(HeapWatch.FULL_LOOKS + 1, 97);
    assertTrue(heap.isExhausted());
    looks(100, 90);
    assertFalse(heap.isExhausted());
  }

  @Test
  void withZgcOnlyARealErrorCanEndTheProcess() {
    zgc = true;
    looks(100, 97);
    assertFalse(heap.isExhausted());
    heap.taskRanOut();
    looks(HeapWatch.EXHAUSTED_LOOKS, 97);
    assertTrue(heap.isFatal());
  }

  @Test
  void aHeapThatStaysFullEndsTheProcessEvenIfNoErrorIsSeen() {
    looks(HeapWatch.FULL_LOOKS + 1, 97);
    assertTrue(heap.isExhausted());
    looks(HeapWatch.EXHAUSTED_LOOKS - 2, 97);
    assertFalse(heap.isFatal());
    looks(1, 97);
    assertTrue(heap.isFatal());
  }

  @Test
  void aTaskWhoseFailureFreesTheHeapEndsNoProcess() {
    for (int failure = 0; failure < 5; failure++) {
      heap.taskRanOut();
      assertTrue(heap.isExhausted());
      looks(HeapWatch.EXHAUSTED_LOOKS - 1, 100);
      looks(1, 30);
      assertFalse(heap.isExhausted());
    }
  }

  @Test
  void aFailureThatFreesOnlyALittleIsNoRecovery() {
    heap.taskRanOut();
    looks(HeapWatch.EXHAUSTED_LOOKS, 90);
    assertTrue(heap.isFatal());
  }

  @Test
  void onlyALackOfHeapInTheAgentsOwnThreadIsBlamedOnTheJobs() {
    List<String> halted = new ArrayList<>();
    FaultHandler faults = heap.before((what, cause) -> halted.add(what));
    heap.close();
    faults.halt("bug", new IllegalStateException("Java heap space"));
    assertFalse(heap.isFatal());
    faults.halt("heap", new OutOfMemoryError("Java heap space"));
    assertTrue(heap.isFatal());
    assertEquals(List.of("bug"), halted);
  }

  @ParameterizedTest
  @CsvSource({"100, false", "950, true"})
  void aTrialThatNeverEndsCountsOnlyIfTheCollectorsTakeTheTime(long paused, boolean fatal) {
    for (int i = 0; i < HeapWatch.FULL_LOOKS + HeapWatch.EXHAUSTED_LOOKS; i++) {
      pausedMillis += paused;
      heap.look();
    }
    assertEquals(fatal, heap.isFatal());
  }

  @Test
  void collectionsThatLeaveTheWatchFewTurnsCountByTheirTime() {
    for (int turn = 0; turn < 3; turn++) {
      assertFalse(heap.isFatal());
      pausedMillis += 20_000;
      heap.look();
    }
    assertTrue(heap.isFatal());
  }
}

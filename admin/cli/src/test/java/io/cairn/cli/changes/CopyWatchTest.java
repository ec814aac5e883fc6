package io.cairn.cli.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CopyWatchTest {
  private final List<String> lines = new ArrayList<>();
  private long nanos;
  private final CopyWatch watch = new CopyWatch(60, () -> nanos, lines::add);

  private boolean isOverdueAfter(int seconds, long missingBytes) {
    nanos += TimeUnit.SECONDS.toNanos(seconds);
    return watch.isOverdue(missingBytes);
  }

  @Test
  void withoutCopyingTheTimeoutCountsFromTheStart() {
    assertFalse(isOverdueAfter(60, 0));
    assertTrue(isOverdueAfter(1, 0));
  }

  @Test
  void copyingThatAdvancesMayTakeAnyTime() {
    for (long left = 1_000; left > 0; left--) {
      assertFalse(isOverdueAfter(59, left));
    }
    assertFalse(isOverdueAfter(60, 1));
    assertTrue(isOverdueAfter(1, 1));
  }

  @Test
  void copyingThatAdvancesAfterASetbackIsWaitedFor() {
    assertFalse(isOverdueAfter(1, 1));
    for (long left = 1_000; left > 10; left--) {
      assertFalse(isOverdueAfter(10, left));
    }
  }

  @Test
  void anAgentThatNeverCatchesUpIsGivenUp() {
    assertFalse(isOverdueAfter(1, 5));
    for (int setback = 0; setback < CopyWatch.MAX_SETBACKS; setback++) {
      assertFalse(isOverdueAfter(1, 9));
      assertFalse(isOverdueAfter(60, 5));
    }
    assertFalse(isOverdueAfter(1, 9));
    assertTrue(isOverdueAfter(60, 5));
  }

  @Test
  void aLineIsShownIfItIsNewAndTheLastOneIsNotRecent() {
    watch.show("one");
    watch.show("two");
    nanos += CopyWatch.LINE_NANOS;
    watch.show("one");
    watch.show("three");
    assertEquals(List.of("one", "three"), lines);
  }
}

package io.cairn.agent.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.v1.CodeWarning;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StuckTasksTest {
  private final Semaphore end = new Semaphore(0);
  private final Thread thread = new Thread(end::acquireUninterruptibly);
  private final Set<String> called = new HashSet<>();
  private long millis = StuckTasks.STOP_WITHIN.toMillis();

  /** Abandons a task that was cancelled at the time 0. */
  private StuckTasks abandoned(long timeoutMillis, boolean supervised) {
    thread.start();
    StuckTasks stuck = new StuckTasks(() -> millis, supervised);
    stuck.add(
        new StuckTasks.Abandoned(
            7,
            3,
            List.of(thread),
            timeoutMillis,
            () -> called.add("overdue"),
            () -> called.add("ended")));
    return stuck;
  }

  private boolean exitsAt(StuckTasks stuck, long now, boolean outage) {
    millis = now;
    assertEquals(List.of(7L), stuck.look(outage).stream().map(CodeWarning::getJobId).toList());
    return stuck.reasonToExit().isPresent();
  }

  @AfterEach
  void endThread() throws InterruptedException {
    end.release();
    thread.join();
  }

  @Test
  void theTimeoutCountsFromTheCancellation() {
    StuckTasks stuck = abandoned(15_000, true);
    assertFalse(exitsAt(stuck, 14_999, false));
    assertTrue(exitsAt(stuck, 15_000, false));
    assertEquals(Set.of("overdue"), called);
  }

  @ParameterizedTest
  @CsvSource({"15000, false", "0, true"})
  void withoutASupervisorOrATimeoutThereIsOnlyTheWarning(long timeoutMillis, boolean supervised) {
    assertFalse(exitsAt(abandoned(timeoutMillis, supervised), 1_000_000, false));
  }

  @Test
  void anOutageOfTheDiskOrTheStoreIsNotTheTasksFault() {
    StuckTasks stuck = abandoned(15_000, true);
    assertFalse(exitsAt(stuck, 100_000, true));
    assertFalse(exitsAt(stuck, 114_999, false));
    assertTrue(exitsAt(stuck, 115_000, false));
  }

  @Test
  void aTaskThatEndsLateGivesEverythingBack() throws InterruptedException {
    StuckTasks stuck = abandoned(15_000, true);
    assertEquals(1, stuck.count());
    endThread();
    millis = 20_000;
    assertEquals(List.of(), stuck.look(false));
    assertEquals(0, stuck.count());
    assertEquals(Set.of("ended"), called);
    assertEquals(Optional.empty(), stuck.reasonToExit());
  }
}

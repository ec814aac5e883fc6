package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.runtime.TaskActivity.Doing;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A thread with the tasks {@code read/0} and {@code call/0}, looked at now and then. */
final class ProgressTrackerTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final ProgressTracker tracker = new ProgressTracker();
  private long now;
  private long busy;
  private long calls;
  private long blocked;
  private long idle;

  /** After so many seconds that the thread spent so; {@code inside}: which task works. */
  private List<TaskActivity> look(long records, int inside, Doing doing, int seconds) {
    long span = seconds * SECOND;
    now += span;
    busy += doing == Doing.WORKING ? span : 0;
    calls += doing == Doing.CALLING ? span : 0;
    blocked += doing == Doing.BLOCKED ? span : 0;
    idle += doing == Doing.IDLE ? span : 0;
    // The second one does all the work; the first one waits for it meanwhile.
    TaskLoad read =
        new TaskLoad(
            1,
            0,
            "read/0",
            0,
            records,
            calls,
            calls,
            blocked,
            busy + idle,
            null,
            null,
            0,
            List.of());
    TaskLoad call =
        new TaskLoad(
            1, 1, "call/0", records, 0, busy, 0, blocked, calls + idle, null, null, 0, List.of());
    return tracker.look(List.of(read, call), inside, now);
  }

  @Test
  void whileRecordsMoveNothingStandsStill() {
    look(1, 1, Doing.WORKING, 2);
    assertEquals(0, look(2, 1, Doing.WORKING, 2).get(0).stillNanos());
  }

  @Test
  void theTaskWhoseCallDoesNotReturnWorksAndItsNeighbourWaits() {
    look(7, 1, Doing.WORKING, 2);
    look(7, 1, Doing.WORKING, 10);
    List<TaskActivity> seen = look(7, 1, Doing.WORKING, 15);
    assertEquals(25 * SECOND, seen.get(1).stillNanos());
    assertEquals(Doing.WORKING, seen.get(1).doing());
    assertEquals(Doing.IDLE, seen.get(0).doing());
  }

  @Test
  void whatACallTookBeforeIsRememberedAndHowLongInputWasMissingIsNot() {
    look(1, 1, Doing.WORKING, 2);
    look(1, 1, Doing.WORKING, 30);
    assertEquals(32 * SECOND, look(2, 1, Doing.WORKING, 2).get(0).longestNanos());
    look(2, 0, Doing.IDLE, 100);
    TaskActivity seen = look(3, 0, Doing.IDLE, 2).get(0);
    assertEquals(32 * SECOND, seen.longestNanos());
    assertEquals(Doing.IDLE, seen.doing());
  }

  @Test
  void aTaskThatWaitsForItsCallsIsNeitherWorkingNorIdle() {
    look(5, 1, Doing.WORKING, 2);
    List<TaskActivity> seen = look(5, 0, Doing.CALLING, 30);
    assertEquals(Doing.CALLING, seen.get(0).doing());
    assertEquals(Doing.IDLE, seen.get(1).doing());

    assertEquals(0, look(6, 1, Doing.WORKING, 1).get(0).longestNanos());
    assertEquals(Doing.WORKING, look(6, 1, Doing.WORKING, 25).get(1).doing());
  }

  @Test
  void allTasksOfAThreadThatWaitsForReceiversAreBlocked() {
    look(5, 1, Doing.WORKING, 2);
    look(5, 1, Doing.BLOCKED, 30)
        .forEach(task -> assertEquals(Doing.BLOCKED, task.doing(), task.load().task()));
  }
}

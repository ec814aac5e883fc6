package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.Pace;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The interval that a job with a goal gets. */
final class PaceTest {
  private static final Event REQUEST =
      new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.PERIODIC, "");

  private long last;

  private static Scenario job(long recoveryMillis, int overheadPercent) {
    return Scenario.running(
        new JobSettings(10_000, 600_000, 0, 3, 100, 0)
            .with(Setting.RESTART_DOUBLINGS, 0)
            .with(Setting.RECOVERY_GOAL_MILLIS, recoveryMillis)
            .with(Setting.OVERHEAD_PERCENT, overheadPercent));
  }

  private static Pace pace(Scenario s) {
    return Pace.of(s.job(), s.state.elapsedMillis());
  }

  /** A checkpoint that takes so long, and holds the job up for so long. */
  private void checkpoint(Scenario s, long millis, long costMillis) {
    s.request(CheckpointKind.PERIODIC);
    s.elapse(millis);
    CheckpointId id = new CheckpointId(++last);
    for (int task = 0; task < 4; task++) {
      s.apply(
          new CheckpointEvent.CheckpointComplete(
              Scenario.JOB,
              s.job().attemptNumber(),
              task,
              id,
              Scenario.handle(id, s.job().attemptNumber(), "a" + task),
              SnapshotStats.of(0, 0, 0, 0, 0, costMillis * 1_000 / 4)));
    }
    s.complete(id.value());
  }

  @Test
  void withoutAGoalTheIntervalIsWhatAPersonSays() {
    Scenario s = Scenario.running();
    assertEquals("every 1 s, until the first one was measured", pace(s).summary());
    checkpoint(s, 200, 10);
    assertEquals("every 1 s: replay ≤ 1.2 s; costs 1.0 %", pace(s).summary());
  }

  @Test
  void theNextCheckpointCompletesBeforeTheGoalHasPassed() {
    Random random = new Random(7);
    Scenario s = job(30_000, 0);
    long slowest = 50;
    for (int i = 0; i < 200; i++) {
      checkpoint(s, slowest, slowest / 10);
      Pace pace = pace(s);
      long next = Math.min(8_000, slowest + random.nextLong(slowest / 2 + 1));
      assertTrue(pace.everyMillis() + next <= 30_000, pace + " and then " + next);
      s.sinceBatch = pace.everyMillis() - slowest - 1;
      assertFalse(s.proposals().contains(REQUEST));
      s.sinceBatch++;
      assertTrue(s.proposals().contains(REQUEST));
      s.elapse(s.sinceBatch);
      s.sinceBatch = 0;
      slowest = random.nextInt(20) == 0 ? 50 : next;
    }
  }

  @Test
  void whereBothGoalsCannotBeMetThatForRecoveryIs() {
    Scenario s = job(30_000, 1);
    checkpoint(s, 1_000, 600);
    assertEquals("every 28 s: replay ≤ 30 s; costs 2.1 %, not 1 %", pace(s).summary());
    s.change(Setting.RECOVERY_GOAL_MILLIS, 0);
    assertTrue(pace(s).costPercent() <= 1, pace(s).summary());
  }

  @Test
  void aGoalThatIsOutOfReachIsSaidToBe() {
    Scenario s = job(30_000, 0);
    checkpoint(s, 20_000, 100);
    assertEquals(
        "every 20 s: replay up to 40 s, not 30 s, as a checkpoint takes 20 s; costs 0.5 %",
        pace(s).summary());
  }

  @Test
  void aJobThatFailsOftenCheckpointsMoreOften() {
    Scenario s = job(0, 50);
    checkpoint(s, 100, 50);
    long seldom = pace(s).everyMillis();
    for (int i = 0; i < 10; i++) {
      s.elapse(60_000);
      s.phase(TaskPhase.FAILED, 0);
      s.start();
      s.phase(TaskPhase.RUNNING, 0, 1, 2, 3);
      checkpoint(s, 100, 50);
    }
    long often = pace(s).everyMillis();
    assertTrue(often * 3 < seldom, often + " ms, before " + seldom);
    s.elapse(30L * 24 * 3_600_000);
    assertTrue(pace(s).everyMillis() > seldom);
  }

  @Test
  void oneThatWasAbortedIsAskedForAgainSoon() {
    Scenario s = job(30_000, 0);
    checkpoint(s, 100, 1);
    s.elapse(29_000);
    s.request(CheckpointKind.PERIODIC);
    s.apply(
        new CheckpointEvent.AbortCheckpoint(
            Scenario.JOB, new CheckpointId(2), AbortReason.PERSON, "", -1, "abort", "ada", false));
    s.sinceBatch = 999;
    assertEquals(List.of(), s.proposals());
    s.sinceBatch = 1_000;
    assertTrue(s.proposals().contains(REQUEST));
  }
}

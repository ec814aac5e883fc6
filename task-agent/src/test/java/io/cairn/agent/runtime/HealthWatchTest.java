package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.task.time.ChainWatermark;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HealthWatchTest {
  private final HealthWatch watch = new HealthWatch();
  private long lateRecords;

  private TaskHealth look(int second, long read, int queuePercent, ChainWatermark watermark) {
    TaskLoad.TaskWatermark time = new TaskLoad.TaskWatermark(watermark, 0);
    TaskLoad load =
        new TaskLoad(1, 1, "daily/0", read, 0, 0, 0, 0, 0, null, time, queuePercent, List.of());
    return watch.look(
        load,
        name -> name.equals("late_records") ? lateRecords : 0,
        null,
        "",
        TimeUnit.SECONDS.toNanos(second));
  }

  private long heldSeconds(int second, long read, int queuePercent, ChainWatermark watermark) {
    return TimeUnit.NANOSECONDS.toSeconds(
        look(second, read, queuePercent, watermark).watermarkHeldNanos());
  }

  private static ChainWatermark at(long millis) {
    return new ChainWatermark(millis, 0, "");
  }

  @Test
  void aWatermarkIsHeldWhileRecordsComeOrWaitBehindItAndUntilItMoves() {
    assertEquals(0, heldSeconds(0, 1, 0, at(5)));
    assertEquals(0, heldSeconds(2, 2, 0, at(5)));
    assertEquals(30, heldSeconds(32, 3, 0, at(5)));
    assertEquals(60, heldSeconds(62, 3, 40, at(5)), "records wait in its buffers");
    assertEquals(0, heldSeconds(64, 4, 0, at(6)));
  }

  @Test
  void aWatermarkWithoutRecordsBehindItIsNotHeldHoweverLongItStands() {
    assertEquals(0, heldSeconds(0, 1, 0, at(5)));
    assertEquals(0, heldSeconds(600, 1, 0, at(5)));
    assertEquals(0, heldSeconds(602, 2, 0, at(5)), "the first record after a pause");
  }

  @Test
  void aWatermarkThatStandsBecauseAllInputIsIdleIsTheJobsChoice() {
    assertEquals(0, heldSeconds(0, 1, 0, at(5)));
    assertEquals(0, heldSeconds(2, 2, 0, at(5)));
    assertEquals(0, heldSeconds(20, 2, 0, new ChainWatermark(5, 0, "", true, 0)));
    assertEquals(0, heldSeconds(600, 3, 0, at(5)), "another record that is older than the newest");
  }

  @Test
  void aCountSaysHowLongAgoItLastGrew() {
    lateRecords = 4;
    look(10, 0, 0, at(5));
    assertEquals(
        new TaskHealth.Tally(4, TimeUnit.SECONDS.toNanos(50)), look(60, 0, 0, at(5)).late());
  }
}

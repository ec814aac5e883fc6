package io.cairn.coordinator.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.progress.TaskCounters.Input;
import io.cairn.coordinator.progress.TaskCounters.Still;
import io.cairn.coordinator.progress.TaskCounters.Time;
import io.cairn.coordinator.progress.TaskHealth.Delivery;
import io.cairn.coordinator.progress.TaskHealth.InputTrouble;
import io.cairn.coordinator.progress.TaskHealth.Tally;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.Edge.Partitioning;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.graph.OperatorNode.Kind;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The troubles of a job {@code orders 2 -> daily 1 -> table 1}, by what its agents say. */
final class TroubleRulesTest {
  private static final JobId JOB = new JobId(1);
  private static final int ORDERS = 0;
  private static final int DAILY = 2;
  private static final int TABLE = 3;
  private static final long NOON = 1_800_000_000_000L;
  private static final JobGraph GRAPH =
      new JobGraph(
          List.of(
              OperatorNode.of("orders", Kind.SOURCE, 2),
              OperatorNode.of("daily", Kind.TRANSFORM, 1),
              OperatorNode.of("table", Kind.SINK, 1)),
          List.of(
              new Edge("orders", "daily", Partitioning.HASH),
              new Edge("daily", "table", Partitioning.REBALANCE)),
          128);

  private long seconds;
  private long checkpointMillis = 1_000;
  private final ReportedProgress live = new ReportedProgress(() -> seconds * 1_000_000_000);
  private TroubleMemory memory = TroubleMemory.EMPTY;

  private JobProgress job() {
    return new JobProgress(GRAPH, live.of(JOB));
  }

  private List<Trouble> judge() {
    long now = seconds * 1_000;
    memory = memory.with(TroubleRules.of(job(), memory.troubles(now), checkpointMillis, NOON), now);
    return memory.troubles(now);
  }

  private String troubleText() {
    return judge().stream()
        .map(one -> (one.critical() ? "!! " : "! ") + one.what() + ": " + one.why())
        .collect(Collectors.joining("\n"));
  }

  private void report(int task, long records, int busyPercent, Input in, Time time, TaskHealth of) {
    long busy = seconds * 10 * busyPercent;
    long idle = seconds * 1_000 - busy;
    live.put(JOB, task, new TaskCounters(1, 0, records, busy, 0, idle, Still.NOT, in, time, 0, of));
  }

  private void sinkSays(long waitingSeconds, long pausedSeconds, String error) {
    Delivery delivery =
        new Delivery("db:5432", waitingSeconds * 1_000, pausedSeconds * 1_000, 10, 5, error);
    report(
        TABLE,
        0,
        0,
        null,
        null,
        new TaskHealth(delivery, null, none(), none(), none(), 0, List.of()));
  }

  private static Tally none() {
    return Tally.NONE;
  }

  private static TaskHealth held(long heldSeconds) {
    return new TaskHealth(null, null, none(), none(), none(), heldSeconds * 1_000, List.of());
  }

  @Test
  void aStoreThatTakesNothingIsNamedWithItsErrorAndTheJobDoesNotKeepUp() {
    sinkSays(11, 11, "Connection refused");
    assertEquals("", troubleText());
    sinkSays(12, 12, "IOException: jdbc:postgresql://db:5432/shop: Connection refused");
    assertEquals("!! output waits for db:5432: Connection refused", troubleText());
    assertEquals("output waits for db:5432, for 12 s now", ProgressText.of(job(), judge()));
  }

  @Test
  void aStoreThatHangsWithoutAnErrorCountsHoweverRareCheckpointsAre() {
    checkpointMillis = 600_000;
    sinkSays(15, 15, "");
    assertEquals(
        "!! output waits for db:5432: a call has not returned, and there is no error",
        troubleText());
  }

  @Test
  void aStoreThatTakesOutputIsTooSlowOnlyIfItNeedsLongerThanTheCheckpointInterval() {
    checkpointMillis = 60_000;
    sinkSays(59, 1, "");
    assertEquals("", troubleText());
    sinkSays(60, 1, "");
    assertEquals(
        "!! output waits for db:5432: the store accepts output more slowly than the job"
            + " produces it",
        troubleText());
  }

  @Test
  void theAlarmOfAStoreStaysWhileItsAgeSwingsAndOverARestartAndEndsWhenItIsWell() {
    sinkSays(16, 16, "");
    assertEquals(1, judge().size());
    for (int age : new int[] {11, 6, 1, 3, 9, 11, 7}) {
      seconds += 4;
      sinkSays(age, 0, "");
      assertEquals(1, judge().size(), "at an age of " + age + " s");
    }
    seconds += 60;
    memory = memory.unchanged(seconds * 1_000);
    for (int second = 0; second < 15; second++, seconds++) {
      sinkSays(second, second, second < 2 ? "" : "Connection refused");
      assertEquals(1, judge().size(), second + " s after the restart");
    }
    assertEquals(seconds * 1_000 + 16_000, judge().get(0).forMillis(), "since it first began");
    seconds += 10;
    sinkSays(0, 0, "");
    assertEquals("", troubleText());
  }

  @Test
  void aSourceThatCannotReadNamesItsServerAndExplainsTheWatermark() {
    Time time = new Time(NOON, -1, "orders-3");
    report(DAILY, 0, 0, null, new Time(NOON, ORDERS, ""), held(70));
    InputTrouble away = new InputTrouble("Kafka at k:9092 does not answer", 70_000);
    report(
        ORDERS, 0, 0, null, time, new TaskHealth(null, away, none(), none(), none(), 0, List.of()));
    assertEquals("!! orders cannot read its input: Kafka at k:9092 does not answer", troubleText());
  }

  @Test
  void aWatermarkThatStandsWhileRecordsComeNamesTheSplitThatHoldsIt() {
    report(ORDERS + 1, 0, 0, null, new Time(NOON, -1, "orders-3"), TaskHealth.NONE);
    report(DAILY, 0, 0, null, new Time(NOON, ORDERS + 1, ""), held(59));
    assertEquals("", troubleText());
    report(DAILY, 0, 0, null, new Time(NOON, ORDERS + 1, ""), held(60));
    assertEquals(
        "!! its watermark stands still while records come: held by orders/1: orders-3",
        troubleText());
  }

  @Test
  void aWatermarkMayStandWhileItsSourceWorksOffABacklog() {
    Time time = new Time(NOON - 86_400_000, -1, "");
    report(ORDERS, 0, 5, new Input(0, 9_000), time, held(60));
    seconds += 10;
    report(ORDERS, 1_000, 5, new Input(1_000, 8_000), time, held(70));
    assertEquals("", troubleText(), "its backlog shrinks");
    for (int records = 2_000; records <= 3_000; records += 1_000) {
      seconds += 10;
      report(ORDERS, records, 95, null, time, held(90));
    }
    assertEquals("", troubleText(), "it reads as fast as it can");
  }

  @Test
  void aWatermarkAheadOfTheClockIsToldAsAheadAndIsCriticalOnceRecordsAreDropped() {
    Time ahead = new Time(NOON + 240_000, -1, "orders-3");
    report(ORDERS, 0, 0, null, ahead, TaskHealth.NONE);
    String why =
        "its watermark is ahead of the clock: by 4 min, at 2027-01-15 08:04:00 UTC, from orders/0:"
            + " orders-3";
    assertEquals("! " + why, troubleText());
    assertEquals(
        "2027-01-15 08:04:00 UTC, 4 min ahead of the clock; held by orders/0: orders-3",
        WatermarkText.of(job(), NOON));
    report(
        DAILY,
        0,
        0,
        null,
        null,
        new TaskHealth(null, null, new Tally(1, 0), none(), none(), 0, List.of()));
    assertEquals("!! " + why, troubleText().lines().findFirst().orElseThrow());
  }

  @Test
  void aJobThatAllowsFutureTimestampsMayBeAheadOfTheClock() {
    long tomorrow = NOON + 86_400_000;
    report(ORDERS, 0, 0, null, new Time(tomorrow, -1, "", false, true), TaskHealth.NONE);
    report(DAILY, 0, 0, null, new Time(tomorrow, ORDERS, ""), TaskHealth.NONE);
    assertEquals("", troubleText());
    assertEquals(86_400_000, Watermarks.aheadMillis(job(), NOON), "the metric still shows it");
  }

  @Test
  void theOldWatermarkOfAnIdleSourceIsNotThatOfTheJob() {
    Time yesterday = new Time(NOON - 86_400_000, -1, "", true, false);
    report(ORDERS, 0, 0, null, yesterday, TaskHealth.NONE);
    report(ORDERS + 1, 0, 0, null, new Time(NOON - 5_000, -1, ""), TaskHealth.NONE);
    assertEquals(
        "2027-01-15 07:59:55 UTC, 5 s behind; held by orders/1", WatermarkText.of(job(), NOON));
    report(ORDERS + 1, 0, 0, null, new Time(NOON - 5_000, -1, "", true, false), TaskHealth.NONE);
    assertEquals(
        "2027-01-15 07:59:55 UTC, 5 s behind; all input is idle", WatermarkText.of(job(), NOON));
  }

  @Test
  void recordsThatAreLeftOutAreWarningsWithTheirRateUntilTheLastOneIsOld() {
    report(DAILY, 0, 0, null, null, TaskHealth.NONE);
    seconds += 10;
    report(
        DAILY,
        0,
        0,
        null,
        null,
        new TaskHealth(null, null, new Tally(35, 0), none(), none(), 0, List.of()));
    Tally one = new Tally(1, 180_000);
    report(ORDERS, 0, 0, null, null, new TaskHealth(null, null, none(), one, one, 0, List.of()));
    assertEquals(
        """
        ! orders reads timestamps far ahead of the clock: 1 so far, the last 3 min ago
        ! daily drops late records: 35 so far, now 3.5 records/s
        ! orders skips bad records or writes dead letters: 1 so far, the last 3 min ago""",
        troubleText());
    assertEquals("it keeps up", ProgressText.of(job(), judge()));
    seconds += 300;
    Tally old = new Tally(35, 300_000);
    report(DAILY, 0, 0, null, null, new TaskHealth(null, null, old, none(), none(), 0, List.of()));
    assertEquals("", troubleText());
  }

  @Test
  void aSourceThatEmitsNothingIsNeverBlamedForASlowOperator() {
    for (; seconds <= 10; seconds += 10) {
      report(ORDERS, 0, 100, null, null, TaskHealth.NONE);
      report(DAILY, seconds, 99, null, null, TaskHealth.NONE);
    }
    assertEquals(DAILY, job().slowest().orElseThrow().task());
  }
}

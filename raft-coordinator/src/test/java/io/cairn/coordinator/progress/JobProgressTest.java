package io.cairn.coordinator.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.progress.TaskCounters.Doing;
import io.cairn.coordinator.progress.TaskCounters.Input;
import io.cairn.coordinator.progress.TaskCounters.Still;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.Edge.Partitioning;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.graph.OperatorNode.Kind;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What people are told of a job {@code city 1 -> clean 2 -> out 1}, by what its agents say. */
final class JobProgressTest {
  private static final JobId JOB = new JobId(1);
  private static final int CITY = 0;
  private static final int CLEAN = 1;
  private static final int OUT = 3;
  private static final JobGraph GRAPH =
      new JobGraph(
          List.of(
              OperatorNode.of("city", Kind.SOURCE, 1),
              OperatorNode.of("clean", Kind.TRANSFORM, 2),
              OperatorNode.of("out", Kind.SINK, 1)),
          List.of(
              new Edge("city", "clean", Partitioning.HASH),
              new Edge("clean", "out", Partitioning.REBALANCE)),
          128);

  private final AtomicLong nanos = new AtomicLong();
  private final ReportedProgress live = new ReportedProgress(nanos::get);

  private JobProgress job() {
    return new JobProgress(GRAPH, live.of(JOB));
  }

  private String text() {
    return ProgressText.of(job());
  }

  private void report(int task, TaskCounters counters) {
    live.put(JOB, task, counters);
  }

  /** After so many seconds, of which it was busy and blocked for parts. */
  private static TaskCounters after(
      int seconds, long read, long emitted, double busy, double blocked, Input input) {
    long millis = seconds * 1_000L;
    long busyMillis = (long) (busy * millis);
    long blockedMillis = (long) (blocked * millis);
    return new TaskCounters(
        1,
        read,
        emitted,
        busyMillis,
        blockedMillis,
        millis - busyMillis - blockedMillis,
        Still.NOT,
        input,
        null,
        0,
        TaskHealth.NONE);
  }

  private static TaskCounters standing(int seconds, Doing doing, int longest, Input input) {
    Still still = new Still(seconds * 1_000L, doing, longest * 1_000L);
    return new TaskCounters(
        1, 5, 5, 0, 0, seconds * 1_000L, still, input, null, 0, TaskHealth.NONE);
  }

  @Test
  void whoeverHasNoTimeLeftIsNamedWithWhomItHoldsUpAndWhenThatIsOver() {
    report(CITY, after(10, 0, 1_000, 0.01, 0.9, new Input(1_000, 9_000)));
    report(CLEAN, after(10, 500, 500, 0.99, 0, null));
    report(CLEAN + 1, after(10, 500, 500, 0.2, 0, null));
    report(CITY, after(20, 0, 4_100, 0.01, 0.9, new Input(4_100, 5_900)));
    report(CLEAN, after(20, 10_000, 10_000, 0.99, 0, null));
    report(CLEAN + 1, after(20, 600, 600, 0.2, 0, null));
    assertEquals(
        "clean/0 is busy 99 % at 950 records/s and backpressures city/0, which has read 41 % of its"
            + " input; caught up in 19 s",
        text());
  }

  private static TaskCounters timed(long millis, int heldBy, String part) {
    return new TaskCounters(
        1,
        0,
        0,
        0,
        0,
        1_000,
        Still.NOT,
        null,
        new TaskCounters.Time(millis, heldBy, part),
        0,
        TaskHealth.NONE);
  }

  @Test
  void whoHoldsTimeUpIsFoundAtItsSource() {
    assertEquals("", WatermarkText.of(job(), 0));
    report(CLEAN, timed(TaskCounters.Time.UNKNOWN, CITY, ""));
    report(CITY, timed(TaskCounters.Time.UNKNOWN, -1, ""));
    assertEquals(
        "it has not begun; held by city/0, which has read no record yet",
        WatermarkText.of(job(), 0));
    report(CITY, timed(63_000, -1, "partition-7"));
    report(CLEAN, timed(60_000, CITY, ""));
    report(CLEAN + 1, timed(61_000, CITY, ""));
    assertEquals(
        "1970-01-01 00:01:00 UTC, 41 s behind; held by city/0: partition-7",
        WatermarkText.of(job(), 101_000));
    report(CITY, timed(TaskCounters.Time.ENDED, -1, ""));
    report(CLEAN, timed(TaskCounters.Time.ENDED, CITY, ""));
    report(CLEAN + 1, timed(TaskCounters.Time.ENDED, CITY, ""));
    assertEquals("it has ended, because all input is read", WatermarkText.of(job(), 101_000));
  }

  @Test
  void aSourceWhoseReceiversHaveTimeLeftIsTheSlowestItself() {
    report(CITY, after(10, 0, 0, 0.95, 0, null));
    report(CITY, after(20, 0, 30_000, 0.95, 0, null));
    report(CLEAN, after(20, 30_000, 30_000, 0.3, 0, null));
    assertEquals("city/0 is busy 95 % at 3,000 records/s", text());
  }

  @Test
  void aJobWithTimeLeftKeepsUpAndItsInputMayGrowAllTheSame() {
    report(CITY, after(10, 0, 100, 0.1, 0, new Input(100, 50)));
    assertEquals("it keeps up", text());
    report(CITY, after(20, 0, 200, 0.1, 0, new Input(200, 80)));
    assertEquals("it keeps up; its input grows faster than it reads", text());
    report(CITY, after(30, 0, 280, 0.1, 0, new Input(280, 0)));
    assertEquals("it keeps up; all available input is read", text());
  }

  @Test
  void tasksThatHaveNotReportedRecentlyAreLeftOut() {
    report(CITY, after(10, 0, 100, 0.1, 0, null));
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(16));
    assertEquals("", text());
  }

  @Test
  void theCountersOfARestartedTaskStartAgain() {
    report(CITY, after(100, 0, 1_000_000, 0.9, 0, null));
    report(CITY, after(1, 0, 10, 0.1, 0, null));
    report(CITY, after(21, 0, 410, 0.1, 0, null));
    assertEquals(20, live.of(JOB).get(CITY).recent().emittedPerSecond());
  }

  @Test
  void userCodeThatDoesNotReturnIsTheCauseAndNotThoseThatWaitForIt() {
    report(CITY, standing(40, Doing.BLOCKED, 0, null));
    report(CLEAN, standing(25, Doing.WORKING, 0, null));
    report(CLEAN + 1, standing(25, Doing.IDLE, 0, null));
    report(OUT, standing(25, Doing.IDLE, 0, null));
    assertEquals(
        "it stands still: clean/0 has been working for 25 s without reading or emitting a record",
        text());
  }

  @Test
  void slowIsNotStill() {
    report(CITY, standing(19, Doing.BLOCKED, 0, null));
    report(CLEAN, standing(19, Doing.WORKING, 0, null));
    assertEquals(true, job().standstill().isEmpty(), "not long enough");
    report(CITY, standing(80, Doing.BLOCKED, 0, null));
    report(CLEAN, standing(80, Doing.WORKING, 30, null));
    assertEquals(true, job().standstill().isEmpty(), "a record took 30 s before");
    report(CLEAN, standing(91, Doing.WORKING, 30, null));
    assertEquals(CLEAN, job().standstill().orElseThrow().task());
  }

  @Test
  void aSenderThatNobodyWakesIsToldThoughNoTaskWorks() {
    report(CITY, standing(35, Doing.BLOCKED, 0, null));
    report(CLEAN, standing(25, Doing.IDLE, 0, null));
    assertEquals(true, job().standstill().isEmpty(), "clean/1 may work");
    report(CLEAN + 1, standing(25, Doing.IDLE, 0, null));
    report(OUT, standing(25, Doing.IDLE, 0, null));
    assertEquals(
        "city/0 has been backpressured for 35 s by tasks that are idle",
        job().standstill().orElseThrow().why());
  }

  @Test
  void aTaskThatWaitsForItsCallsIsTheBottleneckAndNoStall() {
    Still calling = new Still(50_000, Doing.CALLING, 0);
    report(CITY, standing(50, Doing.BLOCKED, 0, null));
    report(CLEAN, after(10, 5, 0, 1, 0, null));
    report(CLEAN, new TaskCounters(1, 5, 0, 60_000, 0, 0, calling, null, null, 0, TaskHealth.NONE));
    report(CLEAN + 1, standing(50, Doing.IDLE, 0, null));
    report(OUT, standing(50, Doing.IDLE, 0, null));
    assertEquals("clean/0 is busy 100 % at 0.0 records/s and backpressures city/0", text());
  }

  @Test
  void anIdleSourceIsStalledOnlyIfThereIsMore() {
    report(CITY, standing(25, Doing.IDLE, 0, null));
    assertEquals(true, job().standstill().isEmpty());
    report(CITY, standing(25, Doing.IDLE, 0, new Input(10, 0)));
    assertEquals(true, job().standstill().isEmpty());
    report(CITY, standing(25, Doing.IDLE, 0, new Input(10, 1)));
    assertEquals(CITY, job().standstill().orElseThrow().task());
  }

  @Test
  void whoWaitsForTheBarrierOfASourceThatDoesNotReturnIsNotTheCause() {
    report(CITY, standing(30, Doing.WORKING, 0, null));
    assertEquals(true, job().standstill().isEmpty(), "it may wait for its input");
    report(CLEAN, standing(30, Doing.BLOCKED, 0, null));
    report(CLEAN + 1, standing(30, Doing.IDLE, 0, null));
    report(OUT, standing(30, Doing.IDLE, 0, null));
    assertEquals(
        "city/0 has not returned from 'poll' for 30 s", job().standstill().orElseThrow().why());
  }
}

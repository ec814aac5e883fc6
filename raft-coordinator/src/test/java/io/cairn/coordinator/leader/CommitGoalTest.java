package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.progress.CommitWaits;
import io.cairn.coordinator.progress.MissedGoals;
import io.cairn.coordinator.progress.Trouble;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.Pace;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.WaitHistogram;
import io.cairn.protocol.v1.SinkWaits;
import io.cairn.protocol.v1.WaitCounts;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The leader chooses the interval for a commit goal from what the agents report. */
final class CommitGoalTest {
  private static final int SINK = 2;

  private final AtomicLong nanos = new AtomicLong();
  private final CommitWaits waits = new CommitWaits(nanos::get);
  private final Scenario s =
      Scenario.running(Scenario.policy(10_000, 600_000).with(Setting.COMMIT_GOAL_MILLIS, 2_000));

  CommitGoalTest() {
    s.troubles =
        new AgentTroubles() {
          @Override
          public String trouble(JobId job, CheckpointId checkpoint, int task) {
            return "";
          }

          @Override
          public long commitIntervalMillis(JobId job, long goalMillis) {
            return waits.intervalMillis(job, goalMillis);
          }
        };
  }

  private static WaitCounts all(long millis) {
    WaitHistogram histogram = new WaitHistogram();
    histogram.add((double) millis, 100);
    return histogram.toMessage();
  }

  /** Reports so many periods of ten seconds. */
  private void report(int slices, long waitMillis, long latencyMillis) {
    for (int i = 0; i < slices; i++) {
      nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
      waits.put(
          s.job(),
          SINK,
          SinkWaits.newBuilder()
              .setSinceRead(all(waitMillis))
              .setSinceCheckpoint(all(latencyMillis))
              .build());
    }
  }

  /** Takes the checkpoint that the leader proposes, whose metadata takes so long. */
  private long intervalAfterCheckpoint(long metadataMillis) {
    s.elapse(10_000);
    s.proposals().stream()
        .filter(CheckpointEvent.CheckpointRequest.class::isInstance)
        .forEach(s::apply);
    CheckpointId id = s.job().lastCheckpoint();
    s.ack(id.value(), 0, 1, 2, 3);
    s.elapse(metadataMillis);
    s.apply(new CheckpointEvent.MetadataDurable(Scenario.JOB, id, 100, 1, false, metadataMillis));
    return Pace.intervalMillis(s.job(), s.state.elapsedMillis());
  }

  private List<Trouble> troubles(List<Trouble> known) {
    return MissedGoals.of(s.job(), waits.of(Scenario.JOB), known);
  }

  @Test
  void theIntervalFollowsTheLatencyAndOutlastsTheLeader() {
    assertEquals(1_000, intervalAfterCheckpoint(1));
    report(1, 1_000, 40);
    assertEquals(1_800, (double) intervalAfterCheckpoint(1), 40);
    report(1, 1_000, 600);
    long loaded = intervalAfterCheckpoint(1);
    assertEquals(1_240, (double) loaded, 60);

    waits.retain(job -> false);
    assertEquals(loaded, intervalAfterCheckpoint(1));
    report(6, 1_000, 40);
    assertEquals(1_800, (double) intervalAfterCheckpoint(1), 40);
  }

  @Test
  void anotherGoalDropsTheChosenIntervalAndARecoveryGoalCanShortenIt() {
    report(1, 1_000, 40);
    assertTrue(intervalAfterCheckpoint(1) > 1_000);
    s.change(Setting.COMMIT_GOAL_MILLIS, 60_000);
    assertEquals(30_000, Pace.intervalMillis(s.job(), s.state.elapsedMillis()));
    s.change(Setting.RECOVERY_GOAL_MILLIS, 5_000);
    assertTrue(Pace.intervalMillis(s.job(), s.state.elapsedMillis()) < 5_000);
  }

  @Test
  void aGoalThatKeepsBeingMissedNamesTheLargestShareUntilItIsMetAgain() {
    assertEquals(1_000, intervalAfterCheckpoint(2_500));
    report(2, 4_096, 2_500);
    assertEquals(List.of(), troubles(List.of()));
    report(1, 4_096, 2_500);

    List<Trouble> raised = troubles(List.of());

    assertEquals("out misses the commit goal of 2000 ms", raised.get(0).what());
    assertTrue(
        raised.get(0).why().endsWith("the write of the metadata to the blob store, with 2500 ms"),
        raised.toString());
    assertEquals(
        "use a blob store with faster writes, such as HDFS, or raise commitGoalMillis to 5500",
        raised.get(0).cure());
    report(1, 1_000, 40);
    assertEquals(1, troubles(raised).size());
    report(1, 1_000, 40);
    assertEquals(List.of(), troubles(raised));
  }

  @Test
  void theWaitsFromBeforeAGoalRaiseNoAlarm() {
    report(6, 1_500, 40);
    s.change(Setting.COMMIT_GOAL_MILLIS, 200);
    assertEquals(List.of(), troubles(List.of()));
    report(1, 1_500, 40);
    assertEquals(List.of(), troubles(List.of()));
  }
}

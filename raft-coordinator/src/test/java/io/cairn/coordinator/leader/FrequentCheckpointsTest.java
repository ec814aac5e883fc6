package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.rules.checkpoints.IdleJobs;
import io.cairn.coordinator.state.rules.checkpoints.ReservationRules;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the rules and the leader do with reserved checkpoints and with idle jobs. */
class FrequentCheckpointsTest {
  private static final SnapshotStats IDLE = SnapshotStats.of(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1);
  private static final CheckpointId SECOND = new CheckpointId(2);
  private static final CheckpointId THIRD = new CheckpointId(3);

  private final Scenario s = Scenario.frequent();

  private <A extends Action> List<A> planned(Class<A> kind) {
    return s.plan().actions().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  @Test
  void theLeaderHasNothingToDoUntilTheAgentsAreLateOrTheCheckpointsPause() {
    s.completeFromAcks(2, SnapshotStats.NONE);
    assertEquals(THIRD, s.job().checkpoints().reserved());
    s.elapse(100);
    assertEquals(List.of(), s.plan().actions());

    s.elapse(1_000);
    assertEquals(List.of(CheckpointKind.PERIODIC), s.requested());
    assertEquals(
        List.of(SECOND),
        planned(Action.Publish.class).stream().map(Action.Publish::checkpoint).toList());
    s.request(CheckpointKind.PERIODIC);
    assertEquals(THIRD, s.job().lastCheckpoint());
    assertEquals(20, s.job().existing(THIRD).requestedElapsedMillis());
  }

  @Test
  void anAckThatIsNotStoredMakesTheLeaderWriteTheFile() {
    s.apply(s.storedAcks(2, SnapshotStats.NONE, 0, 1, 2));
    s.ack(2, 3);
    assertFalse(
        s.apply(CheckpointEvent.MetadataDurable.inSegments(Scenario.JOB, SECOND)).isAccepted());
    assertEquals(1, planned(Action.WritePending.class).size());
  }

  @Test
  void aPauseShowsTheReservedCheckpointWhichThenReservesNoOther() {
    s.completeFromAcks(2, SnapshotStats.NONE);
    s.change(Setting.PAUSED, 1);
    assertEquals(List.of(THIRD), s.job().unfinished().stream().map(CheckpointState::id).toList());
    s.completeFromAcks(3, SnapshotStats.NONE);
    assertEquals(1, planned(Action.WritePending.class).size());
  }

  @Test
  void aRestartWaitsUntilTheStoreShowsThatTheReservedCheckpointIsGivenUp() {
    s.completeFromAcks(2, SnapshotStats.NONE);
    s.phase(TaskPhase.FAILED, 0);
    s.elapse(10_000);
    assertEquals(
        List.of(new GivenUp(THIRD, THIRD)),
        planned(Action.Mark.class).stream().map(Action.Mark::ids).toList());
    assertTrue(s.proposals().stream().noneMatch(JobEvent.StartAttempt.class::isInstance));
  }

  @Test
  void anIdleJobWaitsTenSecondsAndItsNextRecordBeginsACheckpointAtOnce() {
    s.completeFromAcks(2, IDLE);
    assertEquals(IdleJobs.INTERVAL_MILLIS, ReservationRules.dueElapsedMillis(s.job()));
    s.elapse(7_000);
    assertEquals(List.of(), s.requested());

    s.apply(new CheckpointEvent.TaskActive(Scenario.JOB, SECOND));
    assertEquals(7_000, s.job().existing(THIRD).requestedElapsedMillis());
  }

  @Test
  void aRecordRightAfterTheBarrierKeepsTheJobFromBecomingIdle() {
    s.apply(new CheckpointEvent.TaskActive(Scenario.JOB, SECOND));
    s.completeFromAcks(2, IDLE);
    assertFalse(IdleJobs.isIdle(s.job()));
    assertTrue(ReservationRules.dueElapsedMillis(s.job()) <= 20);
  }

  @Test
  void aJobWithALongerIntervalSkipsCheckpointsToo() {
    s.change(Setting.INTERVAL_MILLIS, 2_000);
    s.apply(s.storedAcks(2, IDLE, 0, 1, 2, 3));
    s.complete(2);
    s.elapse(9_999);
    assertEquals(List.of(), s.requested());
    s.apply(new CheckpointEvent.TaskActive(Scenario.JOB, SECOND));
    assertEquals(List.of(CheckpointKind.PERIODIC), s.requested());
  }
}

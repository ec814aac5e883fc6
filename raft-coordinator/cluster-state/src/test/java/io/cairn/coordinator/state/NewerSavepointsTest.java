package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A restart never rolls back the output in a savepoint that has completed. */
class NewerSavepointsTest {
  private static final Event FAILURE = Samples.status(1, 1, 0, TaskPhase.FAILED, 0);
  private static final Event DELETION =
      new CheckpointEvent.SavepointDeleted("d", new JobId(1), "s", "ada");

  /** Checkpoint 1 has completed, and all tasks have acknowledged the savepoint 2. */
  private static Scenario committing(int level, JobSpec spec) {
    return Scenario.running(level, spec)
        .completed(1, 1)
        .then(Samples.savepoint(1, "s", "r"))
        .allAcked(1, 2);
  }

  private static Scenario saved(JobSpec spec) {
    return committing(FormatLevel.NEWEST, spec).then(Samples.durable(1, 2));
  }

  private static Scenario saved() {
    return saved(Samples.pipeline("job", 1));
  }

  private static long restorePoint(Scenario s) {
    return s.job().newestCompleted().value();
  }

  @Test
  void aJobThatFailsRestartsFromTheSavepointAndKeepsItUntilItsNextCheckpoint() {
    Scenario s = saved();
    assertEquals(1, restorePoint(s));

    s.then(FAILURE)
        .then(Samples.start(1, 1, 2, s.job().spec().graph().taskCount(), Scenario.PLACE));
    assertEquals(2, s.job().attempt().restoreFrom().value());
    assertFalse(s.then(DELETION).last().isAccepted());

    s.allRunning(2).completed(2, 3);
    assertTrue(s.checkpoint(3).base().isNone(), "no checkpoint builds on a savepoint's files");
    assertTrue(
        s.then(new CheckpointEvent.SavepointDeleted("e", new JobId(1), "s", "ada"))
            .last()
            .isAccepted());
  }

  @Test
  void everyEndOfTheAttemptCounts() {
    for (Event end :
        List.of(
            new JobEvent.RestartJob("again", new JobId(1), "ada"),
            Samples.register("a1", "another process", 40),
            new AgentEvent.AgentLost(
                new AgentId("a1"), new Incarnation(1), new SalvageWait(10_000, 1_000), false))) {
      assertEquals(2, restorePoint(saved().then(end)), end.toString());
    }
    Scenario oneRegion = saved(Samples.apart("job", 2)).then(FAILURE);
    assertTrue(oneRegion.job().attempt().isPartlyDown());
    assertEquals(2, restorePoint(oneRegion));
  }

  @Test
  void aNewerCheckpointTakesPrecedence() {
    assertEquals(3, restorePoint(saved().completed(1, 3).then(FAILURE)));
  }

  @Test
  void anOlderCheckpointThatIsStillCommittingIsAborted() {
    Scenario s = Scenario.running(Samples.pipeline("job", 1));
    s.then(Samples.request(1, CheckpointKind.PERIODIC, "")).allAcked(1, 1);
    s.then(Samples.savepoint(1, "s", "r")).allAcked(1, 2).then(Samples.durable(1, 2));

    s.then(FAILURE).then(Samples.durable(1, 1));

    assertEquals(AbortReason.NEWER_COMPLETION, s.checkpoint(1).abort());
    assertEquals(2, restorePoint(s));
  }

  @Test
  void aSavepointThatTheRestartRollsBackIsNeverCalledComplete() {
    Scenario s = committing(FormatLevel.NEWEST, Samples.pipeline("job", 1));

    s.then(FAILURE).then(Samples.durable(1, 2));

    assertEquals(CheckpointStatus.ABORTED, s.checkpoint(2).status());
    assertEquals(1, restorePoint(s));
  }

  @Test
  void aJobWithoutSinksAndADeletedSavepointLeaveTheRestorePointAlone() {
    assertEquals(1, restorePoint(saved(Samples.sourceOnly("job")).then(FAILURE)));
    assertEquals(1, restorePoint(saved().then(DELETION).then(FAILURE)));
  }

  @Test
  void olderLogsReplayAsBefore() {
    Scenario s = committing(RuleLevel.NEWER_SAVEPOINTS - 1, Samples.pipeline("job", 1));

    assertEquals(1, restorePoint(s.then(Samples.durable(1, 2)).then(FAILURE)));
  }
}

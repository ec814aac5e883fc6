package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.coordinator.store.StorePaths;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the leader does about savepoints. */
final class SavepointDutiesTest {
  private static final Event PERIODIC =
      new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.PERIODIC, "");
  private static final Event LAST =
      new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.FINAL_SAVEPOINT, "");

  private static Scenario saving() {
    Scenario s = Scenario.running();
    s.apply(
        new CheckpointEvent.CheckpointRequest(
            Scenario.JOB, CheckpointKind.SAVEPOINT, "r", false, "nightly", "ada"));
    return s;
  }

  @Test
  void aSavepointInProgressDelaysNoPeriodicCheckpoint() {
    Scenario s = saving();
    assertEquals(List.of(PERIODIC), s.proposals());
  }

  @Test
  void anAttemptWaitsOnlyForTheMarkOfASavepointThatWasCommitting() {
    Scenario s = saving();
    s.ack(1, 0, 1, 2, 3);
    s.phase(TaskPhase.FAILED, 0);
    s.sinceBatch = 60_000;
    s.memory =
        s.memory.markedToo(Scenario.JOB, new GivenUp(new CheckpointId(1), new CheckpointId(1)));
    assertTrue(
        s.proposals().stream().anyMatch(JobEvent.StartAttempt.class::isInstance),
        s.proposals().toString());
  }

  @Test
  void theLastSavepointWaitsUntilNothingElseIsInProgress() {
    Scenario s = saving();
    s.apply(new JobEvent.StopJob("x", Scenario.JOB, StopMode.SAVEPOINT, "last", "ada"));
    assertEquals(List.of(), s.proposals());
    s.ack(1, 0, 1, 2, 3);
    s.complete(1);
    assertEquals(List.of(LAST), s.proposals());
  }

  @Test
  void aSavepointIsPublishedInItsOwnDirectoryAndDeletedWhenAPersonSaysSo() {
    Scenario s = saving();
    s.ack(1, 0, 1, 2, 3);
    s.complete(1);
    assertTrue(
        s.plan().actions().stream()
            .anyMatch(a -> a instanceof Action.Publish p && p.checkpoint().value() == 1));
    assertEquals(
        "jobs/1/savepoints/nightly-1",
        StorePaths.checkpoint(Scenario.JOB, s.job().completed().get(0)));
    s.apply(new CheckpointEvent.SavepointDeleted("d", Scenario.JOB, "nightly", "bob"));
    assertTrue(
        s.plan().actions().stream()
            .anyMatch(
                a ->
                    a instanceof Action.Delete d
                        && d.checkpoints().equals(List.of(new CheckpointId(1)))));
  }
}

package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.duties.CheckpointDuties;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The job has two tasks on each of a1 and a2, with four slots each; a1 is drained. */
class DrainDutiesTest {
  private static Scenario draining() {
    Scenario scenario = Scenario.running();
    scenario.apply(new AgentEvent.AgentDraining("r1", new AgentId("a1"), true, "ada", 5));
    return scenario;
  }

  private static List<CheckpointKind> requested(Scenario scenario) {
    return scenario.proposals().stream()
        .filter(CheckpointEvent.CheckpointRequest.class::isInstance)
        .map(event -> ((CheckpointEvent.CheckpointRequest) event).kind())
        .toList();
  }

  @Test
  void aJobWithRoomElsewhereMovesAtOnce() {
    Scenario scenario = draining();
    assertEquals(List.of(CheckpointKind.RELOCATION), requested(scenario));
    scenario.request(CheckpointKind.RELOCATION);
    assertEquals(List.of(), requested(scenario));
    scenario.ack(1, 0, 1, 2, 3);
    scenario.complete(1);
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    JobEvent.StartAttempt start =
        scenario.proposals().stream()
            .filter(JobEvent.StartAttempt.class::isInstance)
            .map(JobEvent.StartAttempt.class::cast)
            .findFirst()
            .orElseThrow();
    start.placement().forEach(place -> assertEquals(scenario.place("a2"), place));
  }

  @Test
  void itWaitsForACheckpointInProgress() {
    Scenario scenario = Scenario.running();
    scenario.request(CheckpointKind.PERIODIC);
    scenario.apply(new AgentEvent.AgentDraining("r1", new AgentId("a1"), true, "ada", 5));
    assertEquals(List.of(), requested(scenario));
    scenario.ack(1, 0, 1, 2, 3);
    scenario.complete(1);
    assertEquals(List.of(CheckpointKind.RELOCATION), requested(scenario));
  }

  @Test
  void periodicCheckpointsGoOnWhileItWaitsForASavepoint() {
    Scenario scenario = draining();
    scenario.apply(Samples.savepoint(1, "nightly", "r2"));
    assertEquals(List.of(CheckpointKind.PERIODIC), requested(scenario));
    scenario.ack(1, 0, 1, 2, 3);
    scenario.complete(1);
    assertEquals(List.of(CheckpointKind.RELOCATION), requested(scenario));
  }

  @Test
  void withoutRoomElsewhereItStaysAndGoesOnCheckpointing() {
    Scenario scenario = draining();
    scenario.apply(new AgentEvent.AgentDraining("r2", new AgentId("a2"), true, "ada", 5));
    assertEquals(List.of(CheckpointKind.PERIODIC), requested(scenario));
  }

  @Test
  void anAgentThatIsNotHeardIsNoRoom() {
    Scenario scenario = draining();
    scenario.silent("a2", Scenario.LEASE - 1);
    assertFalse(requested(scenario).contains(CheckpointKind.RELOCATION));
  }

  @Test
  void oneThatWasAbortedIsAskedForAgainAfterAPause() {
    Scenario scenario = draining();
    scenario.request(CheckpointKind.RELOCATION);
    scenario.apply(
        new CheckpointEvent.AbortCheckpoint(
            Scenario.JOB,
            new io.cairn.coordinator.protocol.value.CheckpointId(1),
            io.cairn.coordinator.protocol.AbortReason.PERSON,
            ""));
    assertEquals(List.of(), requested(scenario));
    scenario.elapse(CheckpointDuties.MIN_RETRY_MILLIS);
    assertTrue(requested(scenario).contains(CheckpointKind.RELOCATION));
  }
}

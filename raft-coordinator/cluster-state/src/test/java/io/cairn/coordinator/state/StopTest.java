package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Samples.durable;
import static io.cairn.coordinator.state.Samples.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import org.junit.jupiter.api.Test;

/** A stop with a savepoint that cannot be taken. */
class StopTest {
  private static final JobSpec JOB = Samples.pipeline("job", 1);
  private static final JobId ONE = new JobId(1);
  private static final Event SECOND = Samples.start(1, 1, 1, 3, Scenario.PLACE);

  private static Event stop(StopMode mode, String requestId) {
    String name = mode == StopMode.SAVEPOINT ? "last" : "";
    return new JobEvent.StopJob(requestId, ONE, mode, name, "ada");
  }

  private static Scenario stopping() {
    return Scenario.running(JOB)
        .completed(1, 1)
        .then(stop(StopMode.SAVEPOINT, "s"))
        .then(request(1, CheckpointKind.FINAL_SAVEPOINT, ""));
  }

  private static Scenario timedOut() {
    return stopping()
        .passing(JOB.policy().get(Setting.TIMEOUT_MILLIS))
        .then(Samples.abort(1, 2, AbortReason.TIMEOUT));
  }

  @Test
  void theJobGoesOnAndSaysWhy() {
    Scenario scenario = timedOut();
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertTrue(scenario.job().reason().startsWith("not stopped yet: "), scenario.job().reason());
    assertEquals(0, scenario.job().budget().failuresInRow(), "it is no failure");
    scenario.then(SECOND).allRunning(2);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    scenario.completed(2, 3);
    assertEquals(new CheckpointId(3), scenario.job().newestCompleted());
    Walk.checkRoundTrip(scenario.state());
  }

  @Test
  void itStopsWhenTheTimeForAnotherTryHasCome() {
    Scenario scenario = timedOut().then(SECOND).allRunning(2);
    scenario.then(request(1, CheckpointKind.FINAL_SAVEPOINT, ""));
    assertFalse(scenario.last().isAccepted(), "too early");
    scenario.passing(600_000).then(request(1, CheckpointKind.FINAL_SAVEPOINT, ""));
    assertEquals(JobStatus.STOPPING, scenario.job().status());
    scenario.allAcked(2, 3).then(durable(1, 3)).then(Samples.committed(1, 2, 2, 3));
    assertEquals(JobStatus.FINISHED, scenario.job().status());
  }

  /** The leader waits for the pause to end, but the state machine does not depend on that. */
  @Test
  void aSavepointThatCompletedDuringThePauseEndsTheJobAfterARestart() {
    Scenario scenario =
        timedOut()
            .then(SECOND)
            .allRunning(2)
            .sourcesEnd(2)
            .then(request(1, CheckpointKind.FINAL_SAVEPOINT, ""))
            .allAcked(2, 3)
            .then(durable(1, 3))
            .then(Samples.status(1, 2, 1, TaskPhase.FAILED, 0))
            .then(Samples.start(1, 2, 3, 3, Scenario.PLACE))
            .allRunning(3);
    assertEquals(JobStatus.STOPPING, scenario.job().status());
    scenario.then(Samples.committed(1, 3, 2, 3));
    assertEquals(JobStatus.FINISHED, scenario.job().status());
  }

  @Test
  void aPersonTakesItBack() {
    Scenario scenario = stopping().then(stop(StopMode.CONTINUE, "b"));
    assertEquals(AbortReason.PERSON, scenario.checkpoint(2).abort());
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertNull(scenario.job().savepoints().stop());
    scenario.then(SECOND).allRunning(2).passing(600_000);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    scenario.then(stop(StopMode.CONTINUE, "c"));
    assertFalse(scenario.last().isAccepted(), "there is nothing to take back");
  }

  @Test
  void betweenTwoTriesThatRestartsNothing() {
    Scenario scenario = timedOut().then(SECOND).allRunning(2).then(stop(StopMode.CONTINUE, "b"));
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    assertNull(scenario.job().savepoints().stop());
  }

  @Test
  void whatIsCompleteIsNotTakenBack() {
    Scenario scenario =
        stopping().allAcked(1, 2).then(durable(1, 2)).then(stop(StopMode.CONTINUE, "b"));
    assertFalse(scenario.last().isAccepted());
    assertEquals(JobStatus.STOPPING, scenario.job().status());
  }
}

package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Samples.request;
import static io.cairn.coordinator.state.Samples.settings;
import static io.cairn.coordinator.state.Samples.start;
import static io.cairn.coordinator.state.Samples.status;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import org.junit.jupiter.api.Test;

/** An outage of a store does not use up the restarts of job 1, which has three tasks. */
class StoreOutageTest {
  private static final int LONG_OUTAGE = 20;

  private static Scenario running(int level, long maxRestarts) {
    return Scenario.running(
            level, Samples.spec("job", Samples.pipeline("job", 1).graph(), Samples.STRICT))
        .then(settings(1, "restarts", Setting.MAX_RESTARTS, maxRestarts))
        .then(settings(1, "tolerable", Setting.TOLERABLE_FAILURES, 0));
  }

  private static Event blamingStore(long attempt, TaskPhase phase, long checkpoint) {
    return ((JobEvent.TaskStatusUpdate) status(1, attempt, 1, phase, checkpoint))
        .withCause(true, false);
  }

  private static Scenario restart(Scenario scenario, long attempt) {
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    return scenario.then(start(1, attempt, 0, 3, Scenario.PLACE));
  }

  @Test
  void failedRestoresLengthenThePauseButLeaveTheRestartsForOtherFailures() {
    Scenario scenario = running(FormatLevel.NEWEST, 1);
    for (int attempt = 1; attempt <= LONG_OUTAGE; attempt++) {
      restart(scenario.then(blamingStore(attempt, TaskPhase.FAILED, 0)), attempt);
      assertEquals(attempt, scenario.job().budget().failuresInRow());
    }
    restart(scenario.then(status(1, LONG_OUTAGE + 1, 1, TaskPhase.FAILED, 0)), LONG_OUTAGE + 1);
    scenario.then(status(1, LONG_OUTAGE + 2, 1, TaskPhase.FAILED, 0));
    assertEquals(JobStatus.FAILED, scenario.job().status());
  }

  @Test
  void declinedAndLateCheckpointsRestartTheJobWithoutEndingIt() {
    Scenario scenario = running(FormatLevel.NEWEST, 1);
    for (int n = 1; n <= LONG_OUTAGE; n++) {
      Event timeout =
          new CheckpointEvent.AbortCheckpoint(
              new JobId(1), new CheckpointId(n), AbortReason.TIMEOUT, "why", 1, "", "", true);
      scenario.then(request(1, CheckpointKind.PERIODIC, "")).passing(10_000);
      scenario.then(n % 2 == 0 ? timeout : blamingStore(n, TaskPhase.DECLINED, n));
      restart(scenario, n).allRunning(n + 1);
    }
    assertEquals(LONG_OUTAGE, scenario.job().budget().excused());
    scenario.completed(LONG_OUTAGE + 1, LONG_OUTAGE + 1);
    assertEquals(0, scenario.job().budget().excused());
    assertEquals(0, scenario.job().budget().failuresInRow());
  }

  @Test
  void aToleratedFailureOfACheckpointExcusesNoLaterFailure() {
    Scenario scenario = running(FormatLevel.NEWEST, 1);
    scenario.then(settings(1, "more", Setting.TOLERABLE_FAILURES, 5));
    scenario.then(request(1, CheckpointKind.PERIODIC, ""));
    scenario.then(blamingStore(1, TaskPhase.DECLINED, 1));
    scenario.then(status(1, 1, 1, TaskPhase.FAILED, 0));
    assertEquals(1, scenario.job().budget().counted());
  }

  @Test
  void aJobWithoutCheckpointsForgetsItsExcusesWithItsFailures() {
    Scenario scenario = running(FormatLevel.NEWEST, 1);
    scenario.then(settings(1, "off", Setting.INTERVAL_MILLIS, 0));
    for (int attempt = 1; attempt <= 3; attempt++) {
      scenario.passing(RestartBudget.FORGIVEN_AFTER_MILLIS + 10_000);
      scenario.then(blamingStore(attempt, TaskPhase.FAILED, 0));
      assertEquals(1, scenario.job().budget().failuresInRow());
      assertEquals(0, scenario.job().budget().counted());
      restart(scenario, attempt);
    }
  }

  @Test
  void aJobThatAllowsNoRestartFails() {
    Scenario scenario = running(FormatLevel.NEWEST, 0);
    scenario.then(blamingStore(1, TaskPhase.FAILED, 0));
    assertEquals(JobStatus.FAILED, scenario.job().status());
  }

  @Test
  void anOlderFormatLevelCountsEveryFailure() {
    Scenario scenario = running(RuleLevel.STORE_OUTAGES - 1, 1);
    restart(scenario.then(blamingStore(1, TaskPhase.FAILED, 0)), 1);
    scenario.then(blamingStore(2, TaskPhase.FAILED, 0));
    assertEquals(JobStatus.FAILED, scenario.job().status());
  }
}

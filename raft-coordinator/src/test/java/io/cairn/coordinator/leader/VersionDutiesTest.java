package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.duties.VersionDuties;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskCounters.Doing;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.setting.Setting;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The probation of a new version, and the replacement of one that hangs. */
class VersionDutiesTest {
  private static final int SOURCE = 0;
  private static final int SINK = 2;
  private static final long PROBATION = 30_000;

  private final Scenario scenario = Scenario.withState(100, "", "");
  private final LiveProgress heartbeats = new LiveProgress();

  VersionDutiesTest() {
    scenario.troubles = heartbeats;
  }

  private void request(long timeoutMillis, String... dropped) {
    request(VersionStep.FORWARD, timeoutMillis, dropped);
  }

  private void request(VersionStep step, long timeoutMillis, String... dropped) {
    JobSpec to = Samples.withJar(scenario.job().spec(), '2');
    var request =
        new UpgradeRequest(
            to, List.of(dropped), new TreeMap<>(), timeoutMillis, "ada", PROBATION, step);
    assertTrue(
        scenario.apply(new VersionEvent.UpgradeJob("up", Scenario.JOB, request)).isAccepted());
  }

  /** The new version runs as attempt 2. */
  private void switchOver(long timeoutMillis) {
    request(timeoutMillis);
    CheckpointId cut = new CheckpointId(scenario.checkpoint(CheckpointKind.UPGRADE));
    for (int sink : List.of(SINK, SINK + 1)) {
      scenario.apply(new CheckpointEvent.SinkCommitted(Scenario.JOB, new Attempt(1), sink, cut));
    }
    scenario.elapse(1);
    scenario.run();
  }

  private void report(
      long attempt, int task, long read, long emitted, Doing doing, long stillMillis) {
    var still = new TaskCounters.Still(stillMillis, doing, 0);
    heartbeats
        .tasks()
        .put(
            Scenario.JOB,
            task,
            new TaskCounters(
                attempt, read, emitted, 0, 0, 1, still, null, null, 0, TaskHealth.NONE));
  }

  /** Applies what the leader has concluded from the heartbeats, and then lets time pass. */
  private void lead(long millis) {
    scenario.proposals().stream().filter(VersionEvent.class::isInstance).forEach(scenario::apply);
    scenario.elapse(millis);
  }

  private Upgrade upgrade() {
    return scenario.job().versions().upgrade();
  }

  private void assertOnProbation() {
    assertEquals(List.of(), scenario.requested());
    Outcome outcome =
        scenario.apply(
            new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.PERIODIC, ""));
    assertEquals("the new version is on probation", outcome.reason());
  }

  private void assertFirstCheckpointIsDue() {
    assertEquals(List.of(CheckpointKind.PERIODIC), scenario.requested());
    long unused = scenario.checkpoint(CheckpointKind.PERIODIC);
    assertEquals(UpgradeStatus.DONE, upgrade().status());
  }

  @Test
  void aBusyVersionTakesItsFirstCheckpointAfterHalfASecond() {
    switchOver(600_000);
    report(2, SOURCE, 0, 9, Doing.IDLE, 0);
    report(2, SINK, 9, 0, Doing.IDLE, 0);

    lead(Upgrade.TRIAL_MILLIS - 1);
    assertOnProbation();
    lead(1);
    assertFirstCheckpointIsDue();
    assertEquals(Set.of("in", "out"), upgrade().probation().tried());
  }

  @Test
  void onlyARecordOfTheNewVersionsSourcesThatHasReachedAnOperatorIsInput() {
    switchOver(600_000);
    report(1, SOURCE, 0, 9, Doing.IDLE, 0);
    report(1, SINK, 9, 0, Doing.IDLE, 0);
    lead(5_000);
    assertOnProbation();

    report(2, SOURCE, 0, 1, Doing.IDLE, 0);
    lead(5_000);
    assertOnProbation();

    report(2, SINK, 1, 0, Doing.CALLING, 0);
    lead(5_000);
    assertOnProbation();

    report(2, SINK, 1, 0, Doing.IDLE, 0);
    lead(250);
    assertFirstCheckpointIsDue();
    assertTrue(upgrade().probation().hadInput());
  }

  @ParameterizedTest
  @CsvSource({"600000, 30000", "20001, 10000"})
  void withoutInputTheProbationEndsBeforeTheTimeLimit(long timeout, long expected) {
    switchOver(timeout);

    lead(expected - 1);
    assertOnProbation();
    lead(1);
    assertFirstCheckpointIsDue();
    assertFalse(upgrade().probation().hadInput());
  }

  @Test
  void anAttemptThatFollowsALostAgentHasAProbationOfItsOwn() {
    switchOver(600_000);
    report(2, SOURCE, 0, 9, Doing.IDLE, 0);
    report(2, SINK, 9, 0, Doing.IDLE, 0);
    lead(100);

    scenario.lose("a2");
    scenario.elapse(5_000);
    scenario.run();
    lead(1_000);

    assertOnProbation();
  }

  @Test
  void aVersionWhoseTaskIsStuckIsReplacedFromItsNewestCheckpoint() {
    scenario.request(CheckpointKind.PERIODIC);
    request(600_000);
    report(1, SINK, 9, 0, Doing.BLOCKED, 60_000);
    scenario.elapse(60_000);
    lead(0);
    assertEquals(UpgradeStatus.PREPARING, upgrade().status(), "the checkpoint is only slow");

    report(1, SINK, 9, 0, Doing.WORKING, 60_000);
    lead(0);

    assertReplaced();
  }

  @Test
  void aVersionWhoseLastCheckpointHasTimedOutGetsOneLastChance() {
    scenario.request(CheckpointKind.PERIODIC);
    timeOut(2);
    scenario.request(CheckpointKind.PERIODIC);
    request(600_000);

    lead(VersionDuties.LAST_CHANCE_MILLIS);
    assertEquals(UpgradeStatus.PREPARING, upgrade().status());
    lead(0);

    assertReplaced();
  }

  @Test
  void aCutIsAwaitedForTheTimeLimitOfTheUpgrade() {
    request(40_000);
    scenario.request(CheckpointKind.UPGRADE);

    lead(39_999);
    lead(1);
    assertEquals(UpgradeStatus.CUTTING, upgrade().status());
    lead(0);

    assertReplaced();
  }

  @Test
  void aCutThatTimesOutIsGivenUp() {
    request(600_000);
    scenario.request(CheckpointKind.UPGRADE);

    timeOut(2);

    assertReplaced();
  }

  @Test
  void aSinkThatIsDroppedAndHasNotCommittedKeepsTheOldVersion() {
    request(new VersionStep(1, false), 1_000, "out");
    scenario.request(CheckpointKind.UPGRADE);
    scenario.elapse(60_000);
    lead(0);
    timeOut(2);

    assertEquals(UpgradeStatus.ROLLED_BACK, upgrade().status());
    assertTrue(upgrade().reason().endsWith("--drop-state out"), upgrade()::reason);
  }

  @Test
  void anUrgentRollbackDoesNotWaitForASlowCut() {
    request(new VersionStep(1, false, true), 600_000);
    scenario.request(CheckpointKind.UPGRADE);
    lead(VersionDuties.LAST_CHANCE_MILLIS);
    assertEquals(UpgradeStatus.CUTTING, upgrade().status());
    lead(0);
    assertReplaced();
  }

  private void timeOut(long checkpoint) {
    scenario.elapse(scenario.job().policy().get(Setting.TIMEOUT_MILLIS));
    scenario.apply(
        new CheckpointEvent.AbortCheckpoint(
            Scenario.JOB, new CheckpointId(checkpoint), AbortReason.TIMEOUT, ""));
  }

  private void assertReplaced() {
    assertEquals(UpgradeStatus.STARTING, upgrade().status());
    assertTrue(upgrade().cutGivenUp());
    assertEquals(new CheckpointId(1), upgrade().cut());
    assertEquals(List.of(), scenario.job().unfinished());
  }
}

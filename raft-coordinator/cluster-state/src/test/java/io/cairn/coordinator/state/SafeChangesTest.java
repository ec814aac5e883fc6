package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.rules.attempts.HoldRules;
import io.cairn.coordinator.state.rules.changes.RollbackRules;
import io.cairn.coordinator.state.rules.changes.UpgradeCut;
import io.cairn.coordinator.state.rules.changes.UpgradeSteps;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The probation of a return to a cut, the withdrawal of an upgrade, and sinks that are stuck. */
class SafeChangesTest extends VersionsFixture {
  private static final JobId NEXT = new JobId(2);

  /** Version 1 has its cut at checkpoint 1. Version 2 runs in attempt 2, up to checkpoint 4. */
  SafeChangesTest() {
    scenario.then(new MemberEvent.FormatRaised(RuleLevel.SAFE_CHANGES));
    upgrade("count");
    checkpoints(2);
    scenario.passing(1_000);
  }

  private void commit() {
    scenario.then(Samples.committed(1, attempt(), 2, scenario.job().newestCompleted().value()));
  }

  private Upgrade last() {
    return scenario.job().versions().upgrade();
  }

  private Outcome back(long job, long version) {
    return scenario
        .then(
            new VersionEvent.ReturnToCut(
                "request-" + ++requests, new JobId(job), version, "ada", 60_000, 0))
        .last();
  }

  private Outcome withdraw(JobId job, long upgrade) {
    return scenario
        .then(new VersionEvent.UpgradeWithdrawn("request-" + ++requests, job, upgrade, "bob"))
        .last();
  }

  private void request(long returnsTo, String... dropped) {
    var to =
        new UpgradeRequest(
            OLD,
            List.of(dropped),
            new TreeMap<>(),
            600_000,
            "ada",
            0,
            new VersionStep(returnsTo, false));
    assertTrue(
        scenario
            .then(new VersionEvent.UpgradeJob("request-" + ++requests, JOB, to))
            .last()
            .isAccepted());
  }

  private void cut() {
    scenario
        .then(Samples.request(1, CheckpointKind.UPGRADE, ""))
        .allAcked(2, 5)
        .then(Samples.durable(1, 5));
  }

  private void overdueAfter(long millis) {
    scenario.passing(millis).then(new VersionEvent.ChangeOverdue(JOB));
  }

  private boolean awaitsSink() {
    return UpgradeCut.awaitsSink(
        scenario.state(), scenario.job(), last(), scenario.state().elapsedMillis());
  }

  private long restores() {
    run();
    return scenario.job().attempt().restoreFrom().value();
  }

  @Test
  void aReturnThatFailsLeavesTheJobAsItWas() {
    VersionHistory before = history(1);
    commit();
    scenario.then(Samples.request(1, CheckpointKind.PERIODIC, "")).allAcked(2, 5);
    assertEquals(new Outcome.Accepted(1), back(1, 1));
    scenario.then(Samples.durable(1, 5));
    assertEquals(1, restores());
    scenario.then(Samples.status(1, 3, 2, TaskPhase.FAILED, 0));
    assertEquals(NEW, scenario.job().spec());
    assertEquals(List.of(1L, 3L, 4L), retained());
    assertEquals(before, history(1));
    assertEquals(4, restores());
  }

  @Test
  void aReturnCanBeUndoneForTheTimeOfTheWindow() {
    commit();
    back(1, 1);
    run();
    checkpoints(3);
    assertEquals(new CheckpointId(1), scenario.checkpoint(5).base());
    assertEquals(List.of(1L, 4L, 6L, 7L), retained());
    commit();
    back(1, 2);
    assertEquals(4, restores());
    checkpoints(2);
    assertEquals(NEW, scenario.job().spec());
    assertTrue(history(1).version(1).irreversible() && history(1).version(3).irreversible());
    scenario.passing(DAY).then(new VersionEvent.CutExpired(JOB));
    assertEquals(List.of(8L, 9L), retained());
  }

  @Test
  void agentsLearnWhetherALaterVersionHasGoneOnFromTheCut() {
    scenario.then(new MemberEvent.FormatRaised(RuleLevel.CONTINUED_CUTS));
    assertTrue(returnsToContinuedCut(1), "version 2 has started from the cut of version 1");
    assertFalse(returnsToContinuedCut(2), "version 2 was left for another cut");
    assertTrue(returnsToContinuedCut(2), "the last return has started from the cut of version 2");
  }

  /** Returns to a cut, and lets the probation succeed. */
  private boolean returnsToContinuedCut(long version) {
    commit();
    assertTrue(back(1, version).isAccepted());
    boolean continued = RollbackRules.returnsToContinuedCut(scenario.state(), scenario.job());
    run();
    checkpoints(1);
    assertEquals(UpgradeStatus.DONE, last().status());
    return continued;
  }

  @Test
  void aHeldJobIsNotOfferedTheStateThatItHasAbandoned() {
    commit();
    back(1, 1);
    run();
    checkpoints(1);
    assertTrue(HoldRules.remedy(scenario.job()).contains("'--from 1'"));
  }

  @Test
  void aSinkThatCannotCommitDelaysAReturnForFiveSecondsAndKeepsItsTransactions() {
    back(1, 1);
    set(Setting.ROLLBACK_WINDOW_MILLIS, 0);
    overdueAfter(4_000);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    overdueAfter(1_000);
    assertEquals(1, restores());
    assertTrue(retained().contains(1L));
    assertTrue(RollbackRules.needsLaterTransactions(scenario.job()));
  }

  @Test
  void aFailedReturnOfAnEndedJobLeavesItsNameAtTodaysState() {
    cancel();
    assertEquals(new Outcome.Accepted(2), back(1, 1));
    assertTrue(scenario.state().existing(NEXT).spec().hasCodeOf(OLD));
    assertEquals(JobStatus.SUBMITTED, scenario.state().existing(NEXT).status());
    withdraw(NEXT, 1);
    assertEquals(JobStatus.FAILED, scenario.state().existing(NEXT).status());
    assertTrue(scenario.state().existing(NEXT).spec().hasCodeOf(NEW));
    assertTrue(NameHistory.of(scenario.state(), "job").matches(JOB, new CheckpointId(4)));
  }

  @Test
  void aFailedRollbackOfAnEndedJobLeavesNoConsentToItsDropsBehind() {
    cancel();
    scenario.then(
        new JobEvent.SubmitJob(
            "back",
            OLD,
            RestoreWish.continuing(List.of("count")).withStep(new VersionStep(1, false))));
    assertEquals(List.of("count"), scenario.state().existing(NEXT).versions().droppedOnProbation());
    withdraw(NEXT, 1);
    assertEquals(history(1), history(2));
    scenario.then(new JobEvent.SubmitJob("again", NEW, RestoreWish.continuing(List.of())));
    assertEquals(Set.of(), scenario.state().existing(new JobId(3)).savepoints().origin().dropped());
  }

  @Test
  void aReturnToTheCutOfAnEarlierJobKeepsTheJobAndProtectsThatCut() {
    cancel();
    scenario.then(new JobEvent.SubmitJob("again", NEW, RestoreWish.continuing(List.of())));
    assertEquals(new Outcome.Accepted(2), back(2, 1));
    assertFalse(
        scenario
            .then(new CheckpointEvent.CheckpointsDeleted("delete", JOB, new CheckpointId(1), true))
            .last()
            .isAccepted());
    withdraw(NEXT, 1);
    assertFalse(scenario.state().existing(NEXT).status().isEnded());
    assertEquals(NEW, scenario.state().existing(NEXT).spec());
  }

  @Test
  void aWithdrawalBeforeTheCutTouchesNothingAndHitsOnlyItsOwnUpgrade() {
    assertTrue(withdraw(JOB, 1).reason().contains("is done"));
    scenario.then(Samples.request(1, CheckpointKind.PERIODIC, ""));
    JobState before = scenario.job();
    request(0);
    assertFalse(withdraw(JOB, 1).isAccepted() || withdraw(JOB, 3).isAccepted());
    assertEquals(UpgradeStatus.PREPARING, last().status());
    assertTrue(withdraw(JOB, 2).isAccepted());
    assertEquals("withdrawn by bob", last().reason());
    assertEquals(before, scenario.job().withVersions(before.versions()));
  }

  @Test
  void aWithdrawalWinsAgainstAFirstCheckpointThatIsAboutToComplete() {
    request(0);
    cut();
    commit();
    run();
    scenario.then(Samples.request(1, CheckpointKind.PERIODIC, "")).allAcked(3, 6);
    withdraw(JOB, 2);
    scenario.then(Samples.durable(1, 6));
    assertEquals(NEW, scenario.job().spec());
    assertEquals(5, restores());
  }

  @Test
  void aRollbackNeverDropsUndeliveredOutputByItselfAndHaltsNothingMeanwhile() {
    request(1, "write");
    overdueAfter(599_000);
    assertTrue(awaitsSink());
    assertTrue(
        UpgradeSteps.waitsFor(scenario.state(), scenario.job()).endsWith("--drop-state write"));
    overdueAfter(1_000);
    assertTrue(last().stateUnfit());
    assertEquals(JobStatus.RUNNING, scenario.job().status());
  }

  @ParameterizedTest
  @EnumSource(names = {"PERIODIC", "UPGRADE"})
  void aChangeBehindAHangingCheckpointNamesTheRecordsThatItWouldLose(CheckpointKind hanging) {
    scenario.then(Samples.request(1, CheckpointKind.PERIODIC, ""));
    for (int task = 0; task < 3; task++) {
      scenario.then(
          new CheckpointEvent.CheckpointComplete(
              JOB,
              new Attempt(2),
              task,
              new CheckpointId(5),
              Samples.handle(List.of(Samples.segment(5, 2, "a1-" + task))),
              SnapshotStats.of(1, 2, 3, 4, task == 1 ? 100 : 0)));
    }
    scenario.then(Samples.durable(1, 5));
    request(1, "count");
    scenario.then(Samples.request(1, hanging, ""));

    overdueAfter(29_000);
    assertNull(UpgradeSteps.waitsFor(scenario.state(), scenario.job()));
    overdueAfter(1_000);
    assertEquals(
        "count/0 has in-flight records in checkpoint 5, and the new version drops it;"
            + " accept their loss with --drop-state count",
        UpgradeSteps.waitsFor(scenario.state(), scenario.job()));
  }

  @Test
  void aSinkThatGetsStuckAtTheCutHaltsTheSourcesForHalfAMinute() {
    commit();
    request(1, "write");
    assertFalse(awaitsSink());
    cut();
    overdueAfter(30_000);
    assertEquals(UpgradeStatus.ROLLED_BACK, last().status());
  }

  @Test
  void aSinkThatTheUserDropsGetsHalfAMinuteToDeliver() {
    request(0, "write");
    assertTrue(awaitsSink());
    overdueAfter(30_000);
    assertFalse(awaitsSink());
    cut();
    overdueAfter(5_000);
    assertEquals(UpgradeStatus.STARTING, last().status());
  }

  @Test
  void consentToTheLossEndsTheWaitForASink() {
    request(1, "write", "write" + UpgradeRequest.UNFINISHED);
    assertFalse(awaitsSink());
    cut();
    overdueAfter(5_000);
    assertEquals(UpgradeStatus.STARTING, last().status());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void todaysStateIsBlamedOnlyForASinkThatHasNotDeliveredTheRestoredOutput(boolean delivered) {
    request(1);
    cut();
    commit();
    run();
    if (delivered) {
      commit();
    }
    assertEquals(
        delivered ? Upgrade.TRIAL_MILLIS : 5_000,
        UpgradeSteps.firstCheckpointElapsedMillis(scenario.job(), last())
            - last().runningElapsedMillis());
    scenario.then(Samples.status(1, 3, 2, TaskPhase.FAILED, 0));
    assertEquals(!delivered, last().stateUnfit());
  }
}

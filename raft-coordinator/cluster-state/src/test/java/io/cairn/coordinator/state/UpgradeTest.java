package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.JobVersions;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.model.LibraryUse;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The rules of an upgrade. The job has the tasks read/0, count/0 and write/0. */
class UpgradeTest {
  private static final JobId JOB = new JobId(1);
  private static final int SINK = 2;
  private static final JobSpec OLD = Samples.pipeline("job", 1);
  private static final JobSpec NEW = Samples.withJar(Samples.pipeline("job", 2), '2');
  private static final JobSpec WITHOUT_SINK =
      Samples.withJar(Samples.sourceOnly("job"), '3')
          .withGraph(
              new JobGraph(
                  List.of(OperatorNode.of("read", OperatorNode.Kind.SOURCE, 1)), List.of(), 128));
  private static final Event OVERDUE = new VersionEvent.ChangeOverdue(JOB);

  /** Checkpoint 1 is complete, and the upgrade is requested. */
  private static Scenario preparing(JobSpec to, String... dropped) {
    return Scenario.running(OLD).completed(1, 1).then(Samples.upgrade(1, "up", to, dropped));
  }

  /** Completes the cut, which is checkpoint 2. */
  private static Scenario cut(Scenario scenario) {
    return scenario
        .then(Samples.request(1, CheckpointKind.UPGRADE, ""))
        .allAcked(1, 2)
        .then(Samples.durable(1, 2));
  }

  /** The sink commits the cut, and the new version runs as attempt 2. */
  private static Scenario switched(Scenario cut) {
    return start(cut.then(Samples.committed(1, 1, SINK, 2))).allRunning(2);
  }

  private static Scenario starting() {
    return switched(cut(preparing(NEW)));
  }

  private static Scenario start(Scenario scenario) {
    JobState job = scenario.job();
    Placement place =
        new Placement(
            Scenario.PLACE.agent(), scenario.state().agent(Scenario.PLACE.agent()).incarnation());
    scenario.then(
        Samples.start(
            1,
            job.attemptNumber().value(),
            job.newestCompleted().value(),
            job.spec().graph().taskCount(),
            place));
    assertTrue(scenario.last().isAccepted(), scenario.last()::reason);
    return scenario;
  }

  private static Scenario fail(Scenario scenario) {
    return scenario.then(
        Samples.status(1, scenario.job().attemptNumber().value(), 0, TaskPhase.FAILED, 0));
  }

  private static Upgrade upgrade(Scenario scenario) {
    return scenario.job().versions().upgrade();
  }

  private static void assertRolledBack(Scenario scenario, String reason) {
    assertEquals(UpgradeStatus.ROLLED_BACK, upgrade(scenario).status());
    assertEquals(reason, upgrade(scenario).reason());
    assertEquals(OLD, scenario.job().spec());
  }

  private static void assertRefused(Scenario scenario, Event event, String why) {
    assertTrue(scenario.then(event).last().reason().contains(why), scenario.last()::toString);
  }

  @Test
  void theOldVersionCommitsTheCutAndTheNewOneEndsTheUpgradeWithItsFirstCheckpoint() {
    Scenario scenario = preparing(NEW);
    assertEquals(new Outcome.Accepted(1), scenario.last());
    assertEquals(UpgradeStatus.PREPARING, upgrade(scenario).status());

    assertEquals(UpgradeStatus.CUTTING, upgrade(cut(scenario)).status());
    assertEquals(OLD, scenario.job().spec());

    assertEquals(UpgradeStatus.STARTING, upgrade(switched(scenario)).status());
    assertEquals(new CheckpointId(2), scenario.job().attempt().restoreFrom());

    assertEquals(UpgradeStatus.DONE, upgrade(scenario.completed(2, 3)).status());
    assertEquals(NEW, fail(scenario).job().spec(), "there is no way back");
    assertEquals(new Outcome.Accepted(1), scenario.then(Samples.upgrade(1, "up", NEW)).last());
    assertEquals(1, scenario.job().versions().done());
  }

  @Test
  void aFailureAbortsACommittingCheckpointOfTheNewVersionInTheSameEntry() {
    Scenario scenario =
        starting().then(Samples.request(1, CheckpointKind.PERIODIC, "")).allAcked(2, 3);

    assertRolledBack(fail(scenario), "read/0 failed: why");
    assertEquals(CheckpointStatus.ABORTED, scenario.checkpoint(3).status());
    assertEquals(NEW.graph(), scenario.job().graphOf(scenario.checkpoint(3)));
    assertFalse(scenario.then(Samples.durable(1, 3)).last().isAccepted());
    assertEquals(new CheckpointId(2), start(scenario).job().attempt().restoreFrom());
  }

  @Test
  void theMetadataOfAnOldCheckpointKeepsItsBytes() {
    Scenario scenario = cut(preparing(NEW));
    byte[] before = MetadataCodec.encode(scenario.state(), JOB, new CheckpointId(2));

    switched(scenario).completed(2, 3);

    assertArrayEquals(before, MetadataCodec.encode(scenario.state(), JOB, new CheckpointId(2)));
    assertEquals(NEW, scenario.job().specOf(scenario.checkpoint(3)));
  }

  @Test
  void aSlowSinkThatStaysLeavesTheCommitToTheNewVersion() {
    Scenario scenario = cut(preparing(NEW));
    assertFalse(scenario.passing(4_000).then(OVERDUE).last().isAccepted());

    assertEquals(UpgradeStatus.STARTING, upgrade(scenario.passing(1_000).then(OVERDUE)).status());
  }

  @Test
  void belowLevel14ASinkThatIsRemovedMustCommitTheCutItself() {
    Event upgrade = Samples.upgrade(1, "up", WITHOUT_SINK, "count", "write");
    Scenario scenario =
        cut(Scenario.running(RuleLevel.SAFE_CHANGES - 1, OLD).completed(1, 1).then(upgrade));
    assertFalse(scenario.passing(19_000).then(OVERDUE).last().isAccepted());

    assertRolledBack(
        scenario.passing(1_000).then(OVERDUE),
        "timed out after 20000 ms: write/0 has not committed checkpoint 2, and the new version"
            + " drops its state; keep that sink in this upgrade");
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
  }

  @Test
  void theOldVersionRestartsToCommitForASinkThatIsRemoved() {
    Scenario scenario = fail(cut(preparing(WITHOUT_SINK, "count", "write")));
    assertEquals(UpgradeStatus.PREPARING, upgrade(scenario).status());

    start(scenario)
        .then(Samples.status(1, 2, SINK, TaskPhase.RUNNING, 0))
        .then(Samples.committed(1, 2, SINK, 2));

    assertEquals(WITHOUT_SINK, scenario.job().spec());
  }

  @Test
  void anAbortedCutRestartsTheOldVersion() {
    Scenario scenario =
        preparing(NEW)
            .then(Samples.request(1, CheckpointKind.UPGRADE, ""))
            .then(Samples.abortByPerson(1, 2, "no"));

    assertRolledBack(scenario, "its cut 2 was aborted, PERSON: not now");
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
  }

  @Test
  void aNewVersionThatHangsIsGivenUp() {
    Scenario scenario = start(cut(preparing(NEW)).then(Samples.committed(1, 1, SINK, 2)));
    assertFalse(scenario.passing(19_000).then(OVERDUE).last().isAccepted());

    assertRolledBack(
        scenario.passing(1_000).then(OVERDUE),
        "timed out after 20000 ms: read/0 of the new version has not started");
  }

  @Test
  void aFirstCheckpointThatIsDeclinedRollsBack() {
    Scenario scenario =
        starting()
            .then(Samples.request(1, CheckpointKind.PERIODIC, ""))
            .then(Samples.status(1, 2, 2, TaskPhase.DECLINED, 3));

    assertRolledBack(scenario, "its first checkpoint 3 was aborted, DECLINED: count/0: why");
  }

  @Test
  void theNewVersionSurvivesTwoLostAgentsButNotThree() {
    Scenario scenario = starting();
    for (int loss = 1; loss <= 2; loss++) {
      start(scenario.then(Samples.register("a1", "again" + loss, 40)));
      assertEquals(NEW, scenario.job().spec());
    }

    assertRolledBack(
        scenario.then(Samples.register("a1", "last", 40)), "agent a1 was started again");
  }

  @Test
  void theFirstCheckpointIsTakenAlthoughCheckpointsArePaused() {
    Scenario scenario = starting().then(Samples.settings(1, "pause", Setting.PAUSED, 1));

    assertEquals(UpgradeStatus.DONE, upgrade(scenario.completed(2, 3)).status());
    assertRefused(scenario, Samples.request(1, CheckpointKind.PERIODIC, ""), "PAUSED");
  }

  @Test
  void settingsChangeOnlyIfTheyAreNamedAndTheUpgradeIsDone() {
    Scenario scenario =
        Scenario.running(OLD)
            .completed(1, 1)
            .then(Samples.settings(1, "set", Setting.INTERVAL_MILLIS, 77))
            .then(Samples.upgrade(1, "up", NEW, List.of(), Map.of(Setting.RETAINED, 9L)));
    assertEquals(2, switched(cut(scenario)).job().policy().get(Setting.RETAINED));

    JobSettings policy = scenario.completed(2, 3).job().policy();

    assertEquals(OLD.policy().with(Setting.INTERVAL_MILLIS, 77).with(Setting.RETAINED, 9), policy);
    assertEquals("ada", scenario.state().settings().changes().get(2L).who());
  }

  @Test
  void commandsThatWouldEndTheAttemptWaitForTheUpgrade() {
    Scenario scenario = starting();
    String why = "is being upgraded";

    assertRefused(scenario, new JobEvent.StopJob("a", JOB, StopMode.DRAIN), why);
    assertRefused(scenario, new JobEvent.StopJob("b", JOB, StopMode.SAVEPOINT), why);
    assertRefused(scenario, new JobEvent.RescaleJob("c", JOB, 3, new TreeMap<>(), "ada"), why);
    assertRefused(scenario, Samples.savepoint(1, "early", "d"), why);
    assertRefused(scenario, Samples.upgrade(1, "e", OLD), why);
  }

  @Test
  void aCancelledJobKeepsTheVersionThatWroteItsState() {
    assertRolledBack(
        starting().then(new JobEvent.StopJob("stop", JOB, StopMode.CANCEL)),
        "the job is CANCELLED");
  }

  @Test
  void aRestartGivesUpANewVersionThatHasNoCheckpoint() {
    assertRolledBack(
        starting().then(new JobEvent.RestartJob("again", JOB, "bob")),
        "the job was restarted by bob");
  }

  @Test
  void oneRefusalNamesAllRemovedOperatorsWithTheirFlags() {
    assertRefused(
        Scenario.running(OLD),
        Samples.upgrade(1, "a", WITHOUT_SINK),
        "--drop-state count --drop-state write");
  }

  @Test
  void aNewVersionThatDoesNotFitIsRefusedBeforeAnythingHappens() {
    Scenario scenario = Scenario.running(OLD);

    assertRefused(scenario, Samples.upgrade(1, "a", WITHOUT_SINK), "state of operator count");
    assertRefused(scenario, Samples.upgrade(1, "b", Samples.apart("job", 1)), "key groups");
    assertRefused(scenario, Samples.upgrade(1, "c", NEW.withName("other")), "cannot rename");
    assertRefused(scenario, Samples.upgrade(1, "d", Samples.pipeline("job", 50)), "slots");
    assertRefused(
        scenario,
        Samples.upgrade(1, "e", NEW, List.of(), Map.of(Setting.RETAINED, 0L)),
        "retained");
    assertEquals(JobVersions.NONE, scenario.job().versions());
  }

  @Test
  void aJobThatRestartsOrIsHeldIsUpgradedFromItsNewestCheckpoint() {
    Scenario restarting = fail(Scenario.running(OLD).completed(1, 1));
    Scenario held =
        start(fail(Scenario.running(OLD).completed(1, 1)))
            .then(Samples.status(1, 2, 0, TaskPhase.FAILED, 1));
    assertEquals(JobStatus.HELD, held.job().status());

    for (Scenario scenario : List.of(restarting, held)) {
      start(scenario.then(Samples.upgrade(1, "up", NEW)));
      assertEquals(NEW, scenario.job().spec());
      assertEquals(new CheckpointId(1), upgrade(scenario).cut());
    }
  }

  @Test
  void aCheckpointWithInFlightRecordsServesAsTheCutOnlyIfTheOldVersionKeepsFailing() {
    Scenario scenario =
        fail(withInFlightRecords(FormatLevel.NEWEST)).then(Samples.upgrade(1, "up", NEW));
    assertEquals(OLD, start(scenario).job().spec());

    assertEquals(NEW, fail(scenario).job().spec());
  }

  @Test
  void belowLevel14InFlightRecordsOfADroppedOperatorAreNeverLost() {
    Scenario scenario =
        fail(withInFlightRecords(RuleLevel.SAFE_CHANGES - 1))
            .then(Samples.upgrade(1, "up", NEW, "count"));
    for (int restart = 0; restart < 3; restart++) {
      fail(start(scenario));
    }

    assertRolledBack(
        scenario,
        "count/0 has in-flight records in checkpoint 1, and the new version drops it; keep that"
            + " operator in this upgrade");
    assertEquals(JobStatus.FAILED, scenario.job().status());
  }

  private static Scenario withInFlightRecords(int level) {
    SnapshotHandle handle = SnapshotHandle.inline(new byte[] {1}, 1);
    SnapshotStats stats = SnapshotStats.of(0, 0, 0, 0, 9, 0);
    return Scenario.running(level, OLD)
        .then(Samples.request(1, CheckpointKind.PERIODIC, ""))
        .then(
            new CheckpointEvent.CheckpointComplete(
                JOB, new Attempt(1), 1, new CheckpointId(1), handle, stats))
        .allAcked(1, 1)
        .then(Samples.durable(1, 1));
  }

  @Test
  void belowLevel13TheLibrariesOfTheOldVersionAreUsedUntilItsCheckpointsAreDeleted() {
    Library library = new Library("a".repeat(64), 0, "a.jar");
    Scenario scenario =
        Scenario.running(RuleLevel.ROLLBACK - 1, OLD.withLibraries(List.of(library)))
            .completed(1, 1)
            .then(Samples.upgrade(1, "up", NEW));
    switched(cut(scenario)).completed(2, 3).completed(2, 4);
    assertTrue(new LibraryUse(scenario.state()).isUsed(library));

    scenario.then(
        new CheckpointEvent.FilesDeleted(
            JOB, List.of(), List.of(new CheckpointId(1), new CheckpointId(2))));

    assertFalse(new LibraryUse(scenario.state()).isUsed(library));
  }
}

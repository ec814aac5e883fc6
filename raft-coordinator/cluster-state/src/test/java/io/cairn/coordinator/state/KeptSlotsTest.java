package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.rules.slots.Slots;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which job may have which slots. A pipeline of parallelism p takes 2p slots. */
class KeptSlotsTest {
  private static final JobSpec SHOP = Samples.pipeline("shop", 2);
  private static final JobSpec OTHER = Samples.pipeline("other", 1);

  @Test
  void aJobKeepsItsSlotsWhileItRestarts() {
    SeveralJobs cluster = SeveralJobs.withAgents(4).run(SHOP, "a1").submit(OTHER).fail("shop");

    cluster.start("other", "a1").refused("a1 has 0 free slots");
    cluster.run("shop", "a1");
  }

  @Test
  void belowLevel13AnotherJobMayTakeThem() {
    SeveralJobs.atLevel(12, 4).run(SHOP, "a1").submit(OTHER).fail("shop").run("other", "a1");
  }

  @Test
  void aJobKeepsItsSlotsOnAnAgentThatIsStartedAgain() {
    SeveralJobs cluster = SeveralJobs.withAgents(4, 2).run(SHOP, "a1").join("a1", 4).submit(OTHER);

    cluster.start("other", "a1").refused("0 free slots");
    cluster.run("other", "a2").run("shop", "a1");
  }

  @Test
  void aJobThatHasLostAnAgentComesBeforeANewJob() {
    SeveralJobs cluster = SeveralJobs.withAgents(4, 4).run(SHOP, "a1").lose("a1").submit(OTHER);

    cluster.start("other", "a2").refused("reserved for other jobs");
    cluster.run("shop", "a2");
  }

  @Test
  void twoJobsThatHaveLostAnAgentDoNotBlockEachOther() {
    SeveralJobs cluster = SeveralJobs.withAgents(4, 4).run(SHOP, "a1", "a2");
    cluster.run(Samples.pipeline("other", 2), "a1", "a2").lose("a2");

    cluster.run("shop", "a1");
  }

  @Test
  void aJobThatDoesNotFitWithoutItsAgentKeepsItsClaimAgainstANewJob() {
    SeveralJobs cluster = SeveralJobs.withAgents(2, 2).run(SHOP, "a1", "a2").lose("a2");

    cluster.submit(OTHER).start("other", "a1").refused("reserved for other jobs");
    cluster.join("a2", 2).run("shop", "a1", "a2");
  }

  @Test
  void atLevel13AJobWhoseAgentReturnsDoesNotTakeItsSlotsFromTheirNewOwner() {
    SeveralJobs cluster = SeveralJobs.atLevel(13, 2, 2).run(SHOP, "a1", "a2").lose("a2");
    cluster.run(OTHER, "a1").fail("other").join("a2", 2);

    cluster.start("shop", "a1", "a2").refused("a1 has 0 free slots");
    cluster.run("other", "a1");
  }

  @Test
  void anAcceptedRescaleHasItsSlotsReserved() {
    SeveralJobs cluster = SeveralJobs.withAgents(8).run(SHOP, "a1").run(OTHER, "a1");
    cluster.rescale("shop", 3).accepted();

    cluster.rescale("other", 2).refused("4 slots are needed, 2 are there");
    cluster.submit(Samples.pipeline("third", 1)).start("third", "a1").refused("reserved");
    cluster.begin("shop", CheckpointKind.RESCALE).complete("shop");
    cluster.start("third", "a1").refused("reserved");
    assertEquals(3, cluster.run("shop", "a1").parallelism("shop"));
  }

  @Test
  void aSmallerVersionLeavesRoomForItsRollback() {
    SeveralJobs cluster = SeveralJobs.withAgents(4).run(SHOP, "a1").submit(OTHER);
    cluster
        .upgrade("shop", Samples.withJar(Samples.pipeline("shop", 1), '2'))
        .cutForUpgrade("shop");
    cluster.run("shop", "a1").start("other", "a1").refused("reserved");

    assertEquals(2, cluster.fail("shop").run("shop", "a1").parallelism("shop"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOlderJobThatCannotReturnToItsAgentLeavesRoomForARollback(boolean drains) {
    SeveralJobs cluster = SeveralJobs.withAgents(2, 4).run(OTHER, "a1").run(SHOP, "a2");
    cluster
        .upgrade("shop", Samples.withJar(Samples.pipeline("shop", 1), '2'))
        .cutForUpgrade("shop");
    cluster.run("shop", "a2");
    if (drains) {
      cluster.drain("a1").fail("other");
    } else {
      cluster.join("a1", 1);
    }

    cluster.start("other", "a2").refused("reserved");
    cluster.fail("shop").start("other", "a2").refused("reserved");
    assertEquals(2, cluster.run("shop", "a2").parallelism("shop"));
  }

  @Test
  void theSlotsOfTheOldVersionAreFreeOnceTheUpgradeIsDone() {
    SeveralJobs cluster = SeveralJobs.withAgents(4).run(SHOP, "a1").submit(OTHER);
    cluster
        .upgrade("shop", Samples.withJar(Samples.pipeline("shop", 1), '2'))
        .cutForUpgrade("shop");

    cluster.run("shop", "a1").checkpoint("shop").run("other", "a1");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aRescaleWhoseSpareAgentIsLostLeavesTheJobRunning(int stepsBeforeTheLoss) {
    SeveralJobs cluster = SeveralJobs.withAgents(4, 2).run(SHOP, "a1").rescale("shop", 3);
    if (stepsBeforeTheLoss > 0) {
      cluster.begin("shop", CheckpointKind.RESCALE);
    }
    if (stepsBeforeTheLoss == 1) {
      cluster.lose("a2").complete("shop").run("shop", "a1");
    } else if (stepsBeforeTheLoss == 2) {
      cluster.complete("shop").lose("a2").run("shop", "a1");
    } else {
      cluster.lose("a2");
    }

    JobState job = cluster.job("shop");
    assertEquals(JobStatus.RUNNING, job.status());
    assertEquals(JobScale.NONE, job.scale());
    assertTrue(job.reason().startsWith("not rescaled: 6 slots are needed"), job.reason());
  }

  @Test
  void aLargerVersionWhoseSpareAgentIsLostIsRolledBackAtOnce() {
    SeveralJobs cluster = SeveralJobs.withAgents(4, 2).run(SHOP, "a1");
    cluster
        .upgrade("shop", Samples.withJar(Samples.pipeline("shop", 3), '2'))
        .cutForUpgrade("shop");

    cluster.lose("a2").run("shop", "a1");
    assertEquals(SHOP, cluster.job("shop").spec());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChangeThatLacksSlotsDoesNotBlockADrain(boolean upgrade) {
    SeveralJobs cluster = SeveralJobs.withAgents(4, 4).run(SHOP, "a1");
    if (upgrade) {
      cluster.upgrade("shop", Samples.withJar(Samples.pipeline("shop", 3), '2')).accepted();
    } else {
      cluster.rescale("shop", 3).accepted();
    }

    cluster.drain("a1").begin("shop", CheckpointKind.RELOCATION).complete("shop");
    cluster.submit(OTHER).start("other", "a2").refused("reserved");
    cluster.run("shop", "a2");
  }

  static Stream<Named<Consumer<SeveralJobs>>> pendingChanges() {
    JobSpec next = Samples.withJar(Samples.pipeline("shop", 3), '2');
    return Stream.of(
        Named.of("none", cluster -> {}),
        Named.of("a rescale", cluster -> cluster.rescale("shop", 2)),
        Named.of(
            "a rescale after its cut",
            cluster ->
                cluster.rescale("shop", 2).begin("shop", CheckpointKind.RESCALE).complete("shop")),
        Named.of("an upgrade", cluster -> cluster.upgrade("shop", next)),
        Named.of(
            "an upgrade after its cut",
            cluster -> cluster.upgrade("shop", next).cutForUpgrade("shop")),
        Named.of("a stop", cluster -> cluster.askToStop("shop", "last")));
  }

  @ParameterizedTest
  @MethodSource("pendingChanges")
  void aJobThatWaitsForSlotsCanAlwaysBeMadeSmaller(Consumer<SeveralJobs> change) {
    SeveralJobs cluster = SeveralJobs.withAgents(2, 4);
    cluster.run(Samples.pipeline("shop", 3), "a1", "a2", "a2").checkpoint("shop");
    change.accept(cluster);
    cluster.lose("a2");
    assertTrue(Slots.isWaitingForThem(cluster.state(), cluster.job("shop")));

    cluster.rescale("shop", 1).accepted().run("shop", "a1");
    assertEquals(1, cluster.parallelism("shop"));
    JobState job = cluster.job("shop");
    job.completed().forEach(each -> assertEquals(each.taskCount(), job.graphOf(each).taskCount()));
  }

  @Test
  void aRestoredJobThatWaitsForSlotsCanBeMadeSmallerInSteps() {
    SeveralJobs cluster = SeveralJobs.withAgents(2);
    cluster.restore(Samples.pipeline("shop", 3), SeveralJobs.elsewhere(17, 9), false);

    cluster.rescale("shop", 4).refused("8 slots are needed");
    cluster.rescale("shop", 2).accepted().rescale("shop", 1).accepted().run("shop", "a1");
    assertEquals(List.of(3, 3, 3), cluster.job("shop").savepoints().foreignParallelism());
  }

  @Test
  void theCopyingForAnUpgradeDoesNotUseUpTheWaitForAJobThatDoesNotRun() {
    SeveralJobs cluster = SeveralJobs.withAgents(4).run(SHOP, "a1").checkpoint("shop");
    cluster.upgrade("shop", Samples.withJar(SHOP, '2'));
    long limit = cluster.job("shop").versions().inProgress().request().timeoutMillis();
    Event overdue = new VersionEvent.ChangeOverdue(cluster.job("shop").id());

    cluster.passing(2 * limit).lose("a1").passing(limit - 10).then(overdue);
    assertEquals(UpgradeStatus.PREPARING, cluster.job("shop").versions().upgrade().status());
    cluster.passing(10).then(overdue);
    assertEquals(UpgradeStatus.ROLLED_BACK, cluster.job("shop").versions().upgrade().status());
  }

  @Test
  void anUpgradeThatTimesOutWithoutSlotsSaysSo() {
    SeveralJobs cluster = SeveralJobs.withAgents(4).run(SHOP, "a1").checkpoint("shop");
    cluster.upgrade("shop", Samples.withJar(SHOP, '2')).cutForUpgrade("shop").drain("a1");
    long limit = cluster.job("shop").versions().inProgress().request().timeoutMillis();

    cluster.passing(limit).then(new VersionEvent.ChangeOverdue(cluster.job("shop").id()));
    String reason = cluster.job("shop").versions().upgrade().reason();
    assertTrue(reason.startsWith("timed out after " + limit + " ms: 4 slots are needed"), reason);
  }
}

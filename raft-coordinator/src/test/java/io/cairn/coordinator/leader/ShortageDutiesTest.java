package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.SeveralJobs;
import io.cairn.coordinator.state.event.Asked;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.setting.Setting;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the leader does for jobs that do not fit. A pipeline of parallelism p takes 2p slots. */
class ShortageDutiesTest {
  private static final JobSpec SHOP = Samples.pipeline("shop", 4);

  /** Returns what a leader that hears all registered agents proposes. */
  static List<Event> proposals(SeveralJobs cluster) {
    Scenario leader = new Scenario();
    leader.state = cluster.state();
    for (AgentState agent : cluster.state().agents().values()) {
      if (agent.status() == AgentStatus.REGISTERED) {
        leader.copies(agent.id().value(), Map.of());
      }
    }
    return leader.proposals();
  }

  /**
   * Applies the leader's remedy after the time for which it waits, and returns whether it had one.
   */
  private static boolean makeRoom(SeveralJobs cluster) {
    List<Event> remedies = remedies(cluster.passing(Scenario.LEASE + 1_000));
    remedies.forEach(remedy -> cluster.then(remedy).accepted());
    return !remedies.isEmpty();
  }

  private static List<Event> remedies(SeveralJobs cluster) {
    return proposals(cluster).stream().filter(Asked.class::isInstance).toList();
  }

  private static SeveralJobs scaledShopOnTwoAgents() {
    return SeveralJobs.withAgents(5, 4)
        .run(SHOP, "a1", "a2")
        .set("shop", Setting.MAX_PARALLELISM, 8);
  }

  @Test
  void aJobWithARangeShrinksUntilItFitsOnceItsAgentHasHadTheTimeToReturn() {
    SeveralJobs cluster = scaledShopOnTwoAgents().lose("a2");
    assertEquals(List.of(), remedies(cluster));
    cluster.submit(Samples.pipeline("new", 1)).start("new", "a1").refused("reserved");

    assertTrue(makeRoom(cluster));
    assertEquals(2, cluster.run("shop", "a1").parallelism("shop"));
  }

  @Test
  void aJobDoesNotShrinkBelowItsRangeOrIfItOnlyTakesAdvice() {
    assertFalse(
        makeRoom(scaledShopOnTwoAgents().set("shop", Setting.MIN_PARALLELISM, 3).lose("a2")));
    assertFalse(
        makeRoom(scaledShopOnTwoAgents().set("shop", Setting.SCALING_ADVICE_ONLY, 1).lose("a2")));
  }

  @Test
  void aJobThatFailsWhenItIsSmallerKeepsRestartsForTheReturnOfItsAgent() {
    SeveralJobs cluster = scaledShopOnTwoAgents().set("shop", Setting.MAX_RESTARTS, 6).lose("a2");
    for (int tries = 0; tries < 10 && makeRoom(cluster); tries++) {
      cluster.start("shop", "a1").accepted().fail("shop");
    }

    assertEquals(4, cluster.job("shop").budget().failuresInRow());
    assertEquals(4, cluster.join("a2", 4).run("shop", "a1", "a2").parallelism("shop"));
  }

  @Test
  void aJobWithARangeShrinksToLeaveADrainingAgent() {
    SeveralJobs cluster = scaledShopOnTwoAgents().drain("a2");

    assertTrue(makeRoom(cluster));
    cluster.begin("shop", CheckpointKind.RESCALE).complete("shop").run("shop", "a1");
  }

  @Test
  void aRunningJobWithARangeGivesBackWhatAnotherJobLacks() {
    SeveralJobs cluster =
        SeveralJobs.withAgents(8, 2).run(SHOP, "a1").set("shop", Setting.MAX_PARALLELISM, 8);
    cluster.run(Samples.pipeline("fixed", 1), "a2").lose("a2");

    assertTrue(makeRoom(cluster));
    assertFalse(makeRoom(cluster), "the first rescale is enough");
    cluster.begin("shop", CheckpointKind.RESCALE).complete("shop").run("shop", "a1");
    assertEquals(3, cluster.run("fixed", "a1").parallelism("shop"));
  }

  @Test
  void noJobShrinksForOneThatWouldNotFitAnyway() {
    assertFalse(makeRoom(scaledShopOnTwoAgents().submit(Samples.pipeline("huge", 4))));
  }

  @Test
  void ofTwoJobsThatEachRunOnlyInPartOneGetsAllItsSlots() {
    SeveralJobs cluster = SeveralJobs.withAgents(2, 2).run(Samples.apart("first", 2), "a1", "a2");
    cluster.run(Samples.apart("second", 2), "a1", "a2").lose("a2");
    cluster.start("first", "a1").refused("1 free slots");

    assertTrue(makeRoom(cluster));
    assertFalse(makeRoom(cluster.start("first", "a1").accepted()));
  }
}

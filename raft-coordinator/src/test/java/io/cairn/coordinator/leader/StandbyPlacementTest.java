package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.TaskCopy;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.plan.Resumption;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The job has in/0 and out/0 on a1, and in/1 and out/1 on a2. */
final class StandbyPlacementTest {
  private static final long GIGABYTE = 1L << 30;
  private static final TaskKey OUT_0 = new TaskKey("out", 0, 2);

  private static Scenario withStandbys(String... zones) {
    Scenario s = Scenario.withState(GIGABYTE, zones);
    s.change(Setting.STANDBY_COPIES, 1);
    return s;
  }

  private static List<String> standbys(Scenario s) {
    return s.published().standbys().stream().map(one -> String.valueOf(one.agent())).toList();
  }

  private static Standby ofOut0(Scenario s) {
    return s.published().standbys().get(2);
  }

  @Test
  void aJobThatWantsNoStandbysHasNoCopiers() {
    assertEquals(JobCopies.NONE, Scenario.withState(GIGABYTE, "", "", "").published());
  }

  @Test
  void aStandbyIsInAnotherZoneEvenIfAnAgentInTheSameZoneIsIdle() {
    assertEquals(List.of("a2", "a1", "a2", "a1"), standbys(withStandbys("east", "west")));
    Scenario s = withStandbys("east", "west", "east");
    assertEquals(List.of("a2", "a3", "a2", "a3"), standbys(s));
    assertFalse(ofOut0(s).sameZone());
  }

  @Test
  void withOneZoneTheStandbyIsAnotherAgentOfThatZoneUntilASecondZoneAppears() {
    Scenario s = withStandbys("east", "east");
    assertEquals(List.of("a2", "a1", "a2", "a1"), standbys(s));
    assertTrue(ofOut0(s).sameZone());
    s.join("a3", 4, "west");
    assertEquals(List.of("a3", "a3", "a3", "a3"), standbys(s));
  }

  @Test
  void anAgentFollowsNoMoreChainsOfOneZoneThanItCouldRun() {
    Scenario s = withStandbys("east", "east");
    s.diskFull("a1");
    s.diskFull("a2");
    s.join("a3", 3, "west");
    assertEquals(List.of("a3", "a3", "a3", "null"), standbys(s));
    assertEquals(Standby.State.MISSING, s.published().standbys().get(3).state());
  }

  @Test
  void aStandbyStaysWhenAnIdlerAgentJoins() {
    Scenario s = withStandbys("east", "west");
    List<String> before = standbys(s);
    s.join("a3", 4, "north");
    assertEquals(before, standbys(s));
  }

  @Test
  void aNewLeaderChoosesTheAgentThatHasTheCopyButOnlyOnceItHasHeardAll() {
    Scenario s = withStandbys("", "", "", "");
    s.newLeader();
    s.silent("a2", 10);
    Plan unused = s.plan();
    assertEquals(Optional.empty(), s.board.of(Scenario.JOB));
    s.copies("a2", Map.of(OUT_0, Scenario.copyOf(1)));
    assertEquals("a2", standbys(s).get(2));
  }

  @Test
  void anOutdatedCopyLosesAgainstOneThatIsInStep() {
    Scenario s = withStandbys("", "", "", "");
    long newer = s.checkpoint(CheckpointKind.PERIODIC);
    s.copies("a3", Map.of(OUT_0, Scenario.copyOf(1)));
    s.copies("a4", Map.of(OUT_0, Scenario.copyOf(newer)));
    s.newLeader();
    assertEquals("a4", standbys(s).get(2));
    s.lose("a1");
    s.start();
    assertEquals("a4", s.placement().get(2));
  }

  @Test
  void aDrainedStandbyIsReplaced() {
    Scenario s = withStandbys("east", "west", "north", "south");
    String first = standbys(s).get(2);
    s.apply(new AgentEvent.AgentDraining("drain", new AgentId(first), true, "ada", 5));
    assertFalse(standbys(s).contains(first));
    assertFalse(standbys(s).contains("null"));
  }

  @Test
  void theStateOfAStandbyFollowsItsHeartbeats() {
    Scenario s = withStandbys("east", "west");
    assertEquals(Standby.State.COPYING, ofOut0(s).state());
    assertEquals(GIGABYTE, ofOut0(s).missingBytes());
    assertEquals(Standby.State.IN_STEP, s.published().standbys().get(0).state(), "a small state");
    s.copies("a2", Map.of(OUT_0, Scenario.copyOf(1)));
    assertEquals(Standby.State.IN_STEP, ofOut0(s).state());
    s.copies(
        "a2",
        Map.of(OUT_0, new TaskCopy(new CheckpointId(1), Standby.BEHIND_MILLIS, 7, "no disk")));
    assertEquals(Standby.State.BEHIND, ofOut0(s).state());
    assertEquals("no disk", ofOut0(s).trouble());
  }

  @Test
  void checkpointsDoNotWaitForAStandbyThatCopiesNothing() {
    Scenario s = withStandbys("east", "west");
    assertEquals(Standby.State.COPYING, ofOut0(s).state());
    s.request(CheckpointKind.PERIODIC);
    s.ack(2, 0, 1, 2, 3);
    assertTrue(s.plan().actions().stream().anyMatch(Action.WritePending.class::isInstance));
  }

  @Test
  void newStandbysBeginToCopyOnlyWhenTheOutputFlowsAgainOrAfterTwoSeconds() {
    for (boolean completes : List.of(true, false)) {
      Scenario s = withStandbys("east", "west", "north");
      s.copies(standbys(s).get(2), Map.of(OUT_0, Scenario.copyOf(1)));
      s.lose("a1");
      s.run();
      assertEquals(Map.of(), s.published().copiers());
      if (completes) {
        long unused = s.checkpoint(CheckpointKind.PERIODIC);
      } else {
        s.elapse(Resumption.FIRST_CHECKPOINT_MILLIS + Resumption.HOLDS_COPIES_MILLIS);
      }
      assertEquals(2, s.published().copiers().size());
    }
  }

  @Test
  void theStandbysTakeOverAndGetStandbysOfTheirOwn() {
    Scenario s = withStandbys("east", "west", "north", "south");
    List<String> before = standbys(s);
    s.copies(before.get(2), Map.of(OUT_0, Scenario.copyOf(1)));
    s.lose("a1");
    s.run();
    assertEquals(List.of(before.get(0), "a2", before.get(2), "a2"), s.placement());
    for (Standby standby : s.published().standbys()) {
      assertNotNull(standby.agent());
      assertNotEquals(standby.owner(), standby.agent());
    }
  }
}

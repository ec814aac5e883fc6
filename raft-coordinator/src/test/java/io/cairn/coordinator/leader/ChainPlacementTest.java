package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Where the leader places operator chains. Each agent has four slots. */
final class ChainPlacementTest {

  /** The job has one chain of a source and a sink for each unit of parallelism. */
  private static Scenario submitted(int level, int agents, int parallelism) {
    Scenario s = Scenario.atLevel(level, agents);
    s.apply(new JobEvent.SubmitJob("r1", Samples.apart("job", parallelism)));
    return s;
  }

  private static Scenario running(int level, int agents, int parallelism) {
    Scenario s = submitted(level, agents, parallelism);
    s.start();
    s.phase(TaskPhase.RUNNING, IntStream.range(0, 2 * parallelism).toArray());
    assertEquals(JobStatus.RUNNING, s.job().status());
    return s;
  }

  private static void lose(Scenario s, String agent) {
    Placement lost = s.place(agent);
    s.apply(new AgentEvent.AgentLost(lost.agent(), lost.incarnation(), SalvageWait.NONE, false));
    s.elapse(60_000);
  }

  private static void requireWholeChains(Scenario s) {
    List<Placement> places = s.job().attempt().placement();
    assertEquals(
        places.subList(0, places.size() / 2), places.subList(places.size() / 2, places.size()));
  }

  @Test
  void sixteenTasksInEightChainsFitEightSlots() {
    Scenario s = running(8, 2, 8);
    requireWholeChains(s);
    assertEquals(List.of(4, 4), List.copyOf(Slots.used(s.state).values()));
  }

  @Test
  void aJobWaitsWhenItHasMoreChainsThanThereAreSlots() {
    assertEquals(List.of(), submitted(8, 2, 9).proposals());
  }

  @Test
  void chainsAreSpreadEvenly() {
    assertEquals(List.of(2, 2), List.copyOf(Slots.used(running(8, 2, 4).state).values()));
  }

  @Test
  void aJobOfTheOlderLevelSurvivesTheLossOfAnAgentOnceTheLevelIsRaised() {
    Scenario s = running(7, 2, 4);
    lose(s, "a1");
    assertEquals(List.of(), s.proposals());
    s.apply(new MemberEvent.FormatRaised(8));
    s.start();
    assertEquals(JobStatus.DEPLOYING, s.job().status());
    assertEquals(Map.of(s.place("a2").agent(), 4), Slots.used(s.state));
  }

  @Test
  void regionsThatKeepRunningKeepTheirSlots() {
    Scenario s = running(8, 2, 5);
    lose(s, "a2");
    assertEquals(List.of(), s.proposals());
  }

  @Test
  void aChainFollowsTheCopyOfAnyOfItsTasks() {
    Scenario s = submitted(8, 2, 2);
    s.keeps("a2", 0, 2);
    s.start();
    requireWholeChains(s);
    assertEquals(s.place("a2"), s.job().attempt().placement().get(0));
  }

  @Test
  void aDrainedAgentIsLeftWhenTheChainsFitElsewhere() {
    Scenario s = running(7, 2, 4);
    s.apply(new AgentEvent.AgentDraining("d", s.place("a1").agent(), true, "ada", 0));
    Event move = new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.RELOCATION, "");
    assertFalse(s.proposals().contains(move));
    s.apply(new MemberEvent.FormatRaised(8));
    assertEquals(List.of(move), s.proposals());
  }
}

package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How the state machine counts slots. Each of the two agents has 40. */
final class ChainSlotsTest {

  private static final Placement OTHER = new Placement(new AgentId("a2"), new Incarnation(2));
  private static final Edge READ_MAP = new Edge("read", "map", Edge.Partitioning.FORWARD);
  private static final Edge MAP_WRITE = new Edge("map", "write", Edge.Partitioning.FORWARD);

  private static JobSpec job(int parallelism, Edge... edges) {
    List<OperatorNode> operators =
        List.of(
            OperatorNode.of("read", OperatorNode.Kind.SOURCE, parallelism),
            OperatorNode.of("map", OperatorNode.Kind.TRANSFORM, parallelism),
            OperatorNode.of("write", OperatorNode.Kind.SINK, parallelism));
    return Samples.spec("job", new JobGraph(operators, List.of(edges), 128), Samples.POLICY);
  }

  private static int needed(int level, Edge... edges) {
    return OperatorChains.of(job(2, edges).graph(), level).count();
  }

  private static Scenario submitted(int level, JobSpec spec) {
    return Scenario.submitted(level, spec);
  }

  @Test
  void coordinatorsAndAgentsCountChainsFromTheSameLevel() {
    assertEquals(SinceLevel.CHAIN_SLOTS, SinceLevel.CHAIN_SLOTS);
  }

  @Test
  void onlyASingleForwardEdgeChainsAnOperator() {
    assertEquals(2, needed(8, READ_MAP, MAP_WRITE));
    assertEquals(6, needed(7, READ_MAP, MAP_WRITE));
    assertEquals(4, needed(8, new Edge("read", "map", Edge.Partitioning.HASH), MAP_WRITE));
    assertEquals(
        4, needed(8, new Edge("read", "map", Edge.Partitioning.FORWARD, true, ""), MAP_WRITE));
    assertEquals(
        2,
        needed(8, READ_MAP, new Edge("read", "write", Edge.Partitioning.FORWARD, false, "late")));
  }

  @Test
  void twoEdgesBetweenTheSameOperatorsAreTwoInputs() {
    JobSpec union = job(2, READ_MAP, READ_MAP, MAP_WRITE);
    Scenario s = Scenario.running(union).completed(1, 1);
    assertEquals(CheckpointStatus.COMPLETED, s.checkpoint(1).status());
    assertEquals(Map.of(Scenario.PLACE.agent(), 4), Slots.used(s.state()));
  }

  @Test
  void anAttemptNeedsASlotForEachChainFromLevel8On() {
    JobSpec spec = job(40, READ_MAP, MAP_WRITE);
    Event start = Samples.start(1, 0, 0, 120, Scenario.PLACE);
    assertEquals(
        "agent a1 has 40 free slots, 120 are wanted",
        submitted(7, spec).then(start).last().reason());
    assertTrue(submitted(8, spec).then(start).last().isAccepted());
    assertEquals(
        "agent a1 has 40 free slots, 41 are wanted",
        submitted(8, job(41, READ_MAP, MAP_WRITE))
            .then(Samples.start(1, 0, 0, 123, Scenario.PLACE))
            .last()
            .reason());
  }

  @Test
  void aRunningJobGivesSlotsBackWhenTheLevelIsRaised() {
    Scenario s = Scenario.running(7, job(2, READ_MAP, MAP_WRITE));
    assertEquals(Map.of(Scenario.PLACE.agent(), 6), Slots.used(s.state()));
    s.then(new MemberEvent.FormatRaised(8));
    assertEquals(JobStatus.RUNNING, s.job().status());
    assertEquals(Map.of(Scenario.PLACE.agent(), 2), Slots.used(s.state()));
  }

  @Test
  void eachPieceOfAChainThatWasSpreadEarlierTakesASlot() {
    Scenario s = submitted(7, job(1, READ_MAP, MAP_WRITE));
    s.then(
            new JobEvent.StartAttempt(
                s.job().id(),
                Attempt.NONE,
                CheckpointId.NONE,
                List.of(Scenario.PLACE, OTHER, Scenario.PLACE)))
        .then(new MemberEvent.FormatRaised(8));
    assertEquals(Map.of(Scenario.PLACE.agent(), 2, OTHER.agent(), 1), Slots.used(s.state()));
  }

  @Test
  void aFailedRegionGivesItsSlotBack() {
    Scenario s = Scenario.running(job(3, READ_MAP, MAP_WRITE));
    s.then(Samples.status(1, 1, 4, TaskPhase.FAILED, 0));
    assertEquals(Map.of(Scenario.PLACE.agent(), 2), Slots.used(s.state()));
  }

  @Test
  void aRescaleNeedsASlotForEachChain() {
    Scenario s = Scenario.running(job(1, READ_MAP, MAP_WRITE));
    s.then(new JobEvent.RescaleJob("r1", s.job().id(), 81, new TreeMap<>(), "ada"));
    assertTrue(
        s.last().reason().startsWith("81 slots are needed, 80 are there"), s.last().reason());
    assertTrue(
        s.then(new JobEvent.RescaleJob("r2", s.job().id(), 80, new TreeMap<>(), "ada"))
            .last()
            .isAccepted());
  }

  @Test
  void theNewFieldsOfAnEdgeArePartOfTheHash() {
    List<Long> hashes =
        List.of(
                READ_MAP,
                new Edge("read", "map", Edge.Partitioning.FORWARD, true, ""),
                new Edge("read", "map", Edge.Partitioning.FORWARD, false, "late"))
            .stream()
            .map(edge -> job(1, edge, MAP_WRITE).computeHash())
            .toList();
    assertEquals(3, Set.copyOf(hashes).size());
  }
}

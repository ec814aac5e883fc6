package io.cairn.coordinator.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader's taps on the operator "in" of a job, whose two tasks are on the agents a1 and a2. */
class TapsTest {
  private static final JobId JOB = new JobId(1);
  private static final AgentId A1 = new AgentId("a1");
  private static final AgentId A2 = new AgentId("a2");
  private static final AgentId A3 = new AgentId("a3");
  private static final TapEntry RECORD =
      new TapEntry(0, 0, "", OptionalLong.empty(), TapEntry.Kind.TEXT, "x");

  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();
  private long nanos;
  private final Taps taps = new Taps(() -> nanos, () -> 0);

  @BeforeEach
  void deploy() {
    apply(new MemberEvent.Bootstrap("cluster-1"));
    for (AgentId agent : List.of(A1, A2, A3)) {
      apply(new AgentEvent.RegisterAgent(agent, "n", "127.0.0.1", 9, 4, SalvageWait.NONE, "", ""));
    }
    apply(new JobEvent.SubmitJob("r", Scenario.spec(Scenario.policy(0, 60_000))));
    start(Attempt.NONE, A1, A2, A3, A3);
  }

  private void apply(Event event) {
    replica.applyAsOther(List.of(event));
  }

  private void start(Attempt previous, AgentId... agents) {
    List<Placement> places =
        Stream.of(agents)
            .map(agent -> new Placement(agent, state().agents().get(agent).incarnation()))
            .toList();
    apply(new JobEvent.StartAttempt(JOB, previous, CheckpointId.NONE, places));
  }

  private ClusterState state() {
    return replica.state();
  }

  private void open(OptionalInt instance, int rate) {
    assertTrue(taps.open("t", new TapRequest(JOB, "in", instance, rate, 30_000, 5_000), state()));
  }

  private List<Integer> rates() {
    return Stream.of(A1, A2, A3)
        .map(agent -> taps.ordersFor(agent, state()).stream().mapToInt(Taps.Order::rate).sum())
        .toList();
  }

  private Taps.Page read() {
    return taps.read(JOB, "t", 0, state()).orElseThrow();
  }

  private List<String> contents() {
    return read().entries().stream().map(TapEntry::content).toList();
  }

  private void pass(long seconds) {
    nanos += TimeUnit.SECONDS.toNanos(seconds);
  }

  @Test
  void theAgentsOfTheOperatorShareTheRate() {
    open(OptionalInt.empty(), 10);
    assertEquals(List.of(5, 5, 0), rates());
  }

  @Test
  void oneInstanceIsTappedOnItsAgentOnly() {
    open(OptionalInt.of(1), 10);
    assertEquals(List.of(0, 10, 0), rates());
    taps.sampled("t", A1, List.of(RECORD));
    assertEquals(List.of(), contents());
  }

  @Test
  void theLeaderEnforcesTheRateAndBoundsItsMemory() {
    open(OptionalInt.empty(), 100);
    for (int second = 1; second < 9; second++) {
      taps.sampled("t", A1, Collections.nCopies(1_000, RECORD));
      assertEquals(Math.min(Tap.MAX_WAITING, 100 * second), contents().size());
      pass(1);
    }
  }

  @Test
  void aTapThatNobodyReadsEndsOnTheAgents() {
    open(OptionalInt.empty(), 10);
    pass(Taps.LEASE_SECONDS);
    assertEquals(List.of(5, 5, 0), rates());
    pass(1);
    assertEquals(List.of(0, 0, 0), rates());
    assertEquals(Optional.empty(), taps.read(JOB, "t", 0, state()));
  }

  @Test
  void aTapThatIsReadEndsWhenItsTimeIsUp() {
    open(OptionalInt.empty(), 10);
    for (int second = 0; second < 30; second++) {
      assertEquals(Taps.End.NONE, read().end());
      pass(1);
    }
    assertEquals(Taps.End.TIME, read().end());
    assertEquals(List.of(0, 0, 0), rates());
  }

  @Test
  void aTapFollowsARestartAndSaysSo() {
    open(OptionalInt.empty(), 10);
    apply(
        new JobEvent.TaskStatusUpdate(
            JOB, new Attempt(1), 0, TaskPhase.FAILED, CheckpointId.NONE, "broken"));
    assertEquals(List.of("the job is RESTARTING; the tap waits for its tasks"), contents());
    start(new Attempt(1), A3, A3, A1, A1);
    assertEquals(List.of(0, 0, 10), rates());
    assertTrue(contents().get(1).startsWith("the job has restarted as attempt 2"));
  }

  @Test
  void eachRefusalIsToldOnceAndTheLastOneEndsTheTap() {
    open(OptionalInt.empty(), 10);
    taps.refused("t", A1, "too old");
    taps.refused("t", A1, "too old");
    assertEquals(List.of("agent a1 samples nothing: too old"), contents());
    assertEquals(Taps.End.NONE, read().end());
    taps.refused("t", A2, "too old");
    assertEquals(Taps.End.FAILED, read().end());
  }

  @Test
  void aClusterHasOnlySoManyTaps() {
    for (int i = 0; i <= Taps.MAX_IN_CLUSTER; i++) {
      JobSpec spec = Scenario.spec(Scenario.policy(0, 60_000)).withName("job" + i);
      apply(new JobEvent.SubmitJob("r" + i, spec));
      TapRequest request = new TapRequest(new JobId(i + 2), "in", OptionalInt.empty(), 1, 1_000, 1);
      assertEquals(i < Taps.MAX_IN_CLUSTER, taps.open("t" + i, request, state()));
    }
    assertFalse(taps.read(JOB, "t0", 0, state()).isPresent(), "it is another job's tap");
  }
}

package io.cairn.coordinator.leader.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.replication.Lateness;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.UnfencedJobs;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What a leader knows of agents that are silent. */
final class LeaderViewBuilderTest {
  private static final long LEASE_MILLIS = 3_000;
  private static final AgentId AGENT = new AgentId("a1");

  private final ClusterState state =
      StateMachine.apply(
              ClusterState.empty(),
              new Batch(
                  0,
                  1,
                  List.of(
                      new MemberEvent.Bootstrap("cluster"),
                      new AgentEvent.RegisterAgent(
                          AGENT, "nonce", "host", 1, 4, SalvageWait.NONE, "", ""))))
          .next();
  private Lateness lateness = Lateness.NONE;
  private long millis = 1;
  private final AgentLiveness liveness = new AgentLiveness(this::nanos);
  private final LeaderViewBuilder views =
      new LeaderViewBuilder(
          liveness,
          () -> lateness,
          AgentTroubles.NONE,
          this::nanos,
          new LeaderSettings(LEASE_MILLIS));

  private long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private boolean isHeardAfter(long passedMillis) {
    return isHeardAfter(passedMillis, state, AGENT);
  }

  private boolean isHeardAfter(long passedMillis, ClusterState now, AgentId id) {
    millis += passedMillis;
    LeaderView view = views.look(new LeaderLoop.Latest(now, nanos()), true);
    AgentState agent = now.agent(id);
    return agent != null && view.isHeard(agent);
  }

  @Test
  void anAgentThatHasJustRegisteredHasALeaseBeforeItsFirstHeartbeat() {
    for (int look = 0; look < 20; look++) {
      boolean unused = isHeardAfter(500);
    }
    AgentId late = new AgentId("a2");
    Event registration =
        new AgentEvent.RegisterAgent(late, "nonce", "host", 2, 4, SalvageWait.NONE, "", "");
    ClusterState after = StateMachine.apply(state, new Batch(0, 1, List.of(registration))).next();
    assertTrue(isHeardAfter(10, after, late), "its session has not begun yet");
    for (long passed = 0; passed < LEASE_MILLIS - 500; passed += 500) {
      assertTrue(isHeardAfter(500, after, late), "within the lease");
    }
    assertFalse(isHeardAfter(500, after, late), "it never began");
  }

  @Test
  void aNewLeaderWaitsForThePauseOfALostAgentOfWhichOnlyTheLogKnows() {
    Incarnation process = new Incarnation(1);
    List<Event> events =
        List.of(
            new AgentEvent.UnfencedSinksSeen(
                AGENT, process, new UnfencedJobs(List.of("shop"), 30_000)),
            new AgentEvent.AgentLost(AGENT, process, SalvageWait.NONE, false));
    ClusterState lost = StateMachine.apply(state, new Batch(0, 1, events)).next();

    millis += 31_000;
    LeaderView early = views.look(new LeaderLoop.Latest(lost, nanos()), true);
    assertEquals(List.of("shop"), early.cutOff().stream().map(UnfencedAttempt::jobName).toList());

    millis += 2_000;
    assertEquals(List.of(), views.look(new LeaderLoop.Latest(lost, nanos()), true).cutOff());
  }

  @Test
  void anAgentThatIsBackAfterALongSilenceHasANewLease() {
    liveness.heard(AGENT, new Incarnation(1));
    for (int look = 0; look < 20; look++) {
      boolean unused = isHeardAfter(500);
    }
    ClusterState lost =
        StateMachine.apply(
                state,
                new Batch(
                    0,
                    1,
                    List.of(
                        new AgentEvent.AgentLost(
                            AGENT, new Incarnation(1), SalvageWait.NONE, false))))
            .next();
    boolean unused = isHeardAfter(500, lost, AGENT);
    assertTrue(isHeardAfter(500), "it has registered again");
  }

  @Test
  void whereTheLeaderItselfStartedSlowlyAnAgentHasMoreTime() {
    liveness.startedSlower(8); // a second, doubled three times
    assertEquals(8_000, measuredLeaseMillis());
  }

  @Test
  void whereOtherCoordinatorsAreHeardLateAnAgentHasMoreTime() {
    lateness = new Lateness(Duration.ofMillis(2_300), Duration.ofSeconds(2), Duration.ZERO);
    assertEquals(LEASE_MILLIS + 6_000, measuredLeaseMillis());
  }

  private LeaderViewBuilder withShortLease() {
    LeaderSettings settings = new LeaderSettings(LEASE_MILLIS, 30_000, 1_200);
    return new LeaderViewBuilder(
        liveness, () -> lateness, AgentTroubles.NONE, this::nanos, settings);
  }

  /** Lets time pass in steps of 200 ms, each with a heartbeat, and returns the last view. */
  private LeaderView afterHeartbeats(LeaderViewBuilder builder, long passedMillis) {
    LeaderView view = null;
    for (long passed = 0; passed < passedMillis; passed += 200) {
      millis += 200;
      liveness.heard(AGENT, new Incarnation(1));
      view = builder.look(new LeaderLoop.Latest(state, nanos()), true);
    }
    return view;
  }

  @Test
  void theShortLeaseAppliesOnlyOnceTheLeadershipIsStable() {
    LeaderViewBuilder builder = withShortLease();
    assertEquals(LEASE_MILLIS, afterHeartbeats(builder, 5_800).leaseMillis());
    assertEquals(1_200, afterHeartbeats(builder, 200).leaseMillis());
  }

  @Test
  void theShortLeaseIsSuspendedAfterALivingAgentWasDeclaredLost() {
    LeaderViewBuilder builder = withShortLease();
    assertEquals(1_200, afterHeartbeats(builder, 6_000).leaseMillis());
    liveness.wasAlive();
    assertEquals(LEASE_MILLIS, afterHeartbeats(builder, 599_000).leaseMillis());
    assertEquals(1_200, afterHeartbeats(builder, 1_000).leaseMillis());
  }

  @Test
  void anAgentThatHasJustRegisteredHasTheNormalLeaseInsteadOfTheShortOne() {
    LeaderViewBuilder builder = withShortLease();
    assertEquals(1_200, afterHeartbeats(builder, 6_000).leaseMillis());
    AgentId late = new AgentId("a2");
    Event registration =
        new AgentEvent.RegisterAgent(late, "nonce", "host", 2, 4, SalvageWait.NONE, "", "");
    ClusterState after = StateMachine.apply(state, new Batch(0, 1, List.of(registration))).next();
    for (long silent = 0; silent <= LEASE_MILLIS; silent += 200) {
      liveness.heard(AGENT, new Incarnation(1));
      LeaderView view = builder.look(new LeaderLoop.Latest(after, nanos()), true);
      assertEquals(1_200, view.leaseMillis());
      assertEquals(silent < LEASE_MILLIS, view.isHeard(after.agent(late)), silent + " ms");
      millis += 200;
    }
  }

  @Test
  void aPauseOfTheLeaderThatOutlastsTheShortLeaseLosesNoAgent() {
    LeaderViewBuilder builder = withShortLease();
    assertEquals(1_200, afterHeartbeats(builder, 6_000).leaseMillis());
    assertEquals(400, builder.longestWaitMillis());
    millis += 1_300;
    LeaderView view = builder.look(new LeaderLoop.Latest(state, nanos()), true);
    assertTrue(view.isHeard(state.agent(AGENT)));
  }

  private long measuredLeaseMillis() {
    LeaderViewBuilder patient =
        new LeaderViewBuilder(
            liveness,
            () -> lateness,
            AgentTroubles.NONE,
            this::nanos,
            new LeaderSettings(LEASE_MILLIS, 30_000));
    long silentMillis = 0;
    boolean heard = true;
    while (heard && silentMillis < 30_000) {
      silentMillis += 500;
      millis += 500;
      LeaderView view = patient.look(new LeaderLoop.Latest(state, nanos()), true);
      heard = view.isHeard(state.agents().values().iterator().next());
    }
    return silentMillis;
  }

  @Test
  void anAgentThatIsSilentForALeaseIsNotHeardAnyMore() {
    for (long passed = 0; passed < LEASE_MILLIS - 500; passed += 500) {
      assertTrue(isHeardAfter(500), "within the lease");
    }
    assertFalse(isHeardAfter(500));
  }

  @Test
  void aLeaderThatStoodStillItselfBlamesNoAgentForTheSilence() {
    assertTrue(isHeardAfter(500));
    assertTrue(isHeardAfter(LEASE_MILLIS), "the agents' heartbeats wait unread");
    for (long passed = 0; passed < LEASE_MILLIS - 500; passed += 500) {
      assertTrue(isHeardAfter(500), "a new lease");
    }
    assertFalse(isHeardAfter(500), "now it is the agent's silence");
  }

  @Test
  void theTimeForWhichMessagesWaitInTheLeaderDoesNotCountAgainstAnAgent() {
    liveness.heard(AGENT, new Incarnation(1));
    long readUpTo = nanos();
    liveness.measureOwnDelayWith(() -> nanos() - readUpTo);
    for (int look = 0; look < 20; look++) {
      assertTrue(isHeardAfter(500));
    }
    liveness.measureOwnDelayWith(() -> 0);
    assertFalse(isHeardAfter(500), "the leader has caught up, and there was no message");
  }

  @Test
  void aCrowdOfWaitingAgentsLengthensTheLease() {
    liveness.awaitSessions(1_000);
    assertEquals(15_000, measuredLeaseMillis());
  }

  @Test
  void noAgentIsLostWhileOthersAreStillGettingTheirSessions() {
    ClusterState large = state;
    for (int number = 2; number <= 60; number++) {
      Event registration =
          new AgentEvent.RegisterAgent(
              new AgentId("a" + number), "nonce", "host", number, 4, SalvageWait.NONE, "", "");
      large = StateMachine.apply(large, new Batch(0, 1, List.of(registration))).next();
    }
    for (int number = 2; number <= 60; number++) {
      liveness.heard(new AgentId("a" + number), new Incarnation(number));
      assertTrue(isHeardAfter(1_000, large, AGENT));
    }
    assertTrue(isHeardAfter(1_500, large, AGENT));
    assertFalse(isHeardAfter(1_500, large, AGENT), "a lease has passed since the last arrival");
  }
}

package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.leader.loop.LeaderLoop;
import io.cairn.coordinator.leader.loop.LeaderSettings;
import io.cairn.coordinator.leader.loop.LeaderTerm;
import io.cairn.coordinator.leader.loop.LeaderViewBuilder;
import io.cairn.coordinator.leader.loop.LeadershipTransfers;
import io.cairn.coordinator.leader.loop.Mailbox;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.leader.placement.Preparer;
import io.cairn.coordinator.leader.sickness.Examiner;
import io.cairn.coordinator.leader.sickness.HealthBoard;
import io.cairn.coordinator.leader.store.RefusedDeletions;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A leader hears none of three agents, and still leads after it has asked another to. */
final class LeaderTermTest {
  private static final long LEASE_MILLIS = 3_000;
  private static final long LONGEST_LEASE_MILLIS = 30_000;
  private static final long STEP_MILLIS = 100;

  private final ClusterState state = withThreeAgents();
  private final List<Event> proposed = new ArrayList<>();
  private final ReplicatedState log = new Noting(state);
  private long millis;
  private int handovers;
  private final AgentLiveness liveness = new AgentLiveness(this::nanos);
  private LeaderTerm term = termWith(new LeaderSettings(LEASE_MILLIS));

  private LeaderTerm termWith(LeaderSettings settings) {
    return new LeaderTerm(
        new Term(1),
        log,
        null, // there is no job, and so nothing to do in the store
        new LeaderTerm.Sources(
            new LeaderViewBuilder(
                liveness, log::lateness, AgentTroubles.NONE, this::nanos, settings),
            new Examiner(true, CompletableFuture::new),
            new Preparer(new CopyBoard()),
            new RefusedDeletions(this::nanos),
            new HealthBoard()),
        new LeadershipTransfers(log, LEASE_MILLIS, this::nanos),
        new Mailbox());
  }

  /** Notes what it is asked for, and does none of it. */
  private final class Noting extends FixedState {
    Noting(ClusterState fixed) {
      super(fixed);
    }

    @Override
    public CompletableFuture<List<Outcome>> propose(Term of, List<Event> events) {
      proposed.addAll(events);
      return new CompletableFuture<>();
    }

    @Override
    public boolean transferLeadership() {
      handovers++;
      return true;
    }
  }

  private static ClusterState withThreeAgents() {
    List<Event> events = new ArrayList<>(List.of(new MemberEvent.Bootstrap("cluster")));
    for (int agent = 1; agent <= 3; agent++) {
      AgentId id = new AgentId("a" + agent);
      events.add(
          new AgentEvent.RegisterAgent(id, "nonce", "host", agent, 4, SalvageWait.NONE, "", ""));
    }
    return StateMachine.apply(ClusterState.empty(), new Batch(0, 1, events)).next();
  }

  private long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private long lostUntil(long untilMillis) {
    for (; millis <= untilMillis; millis += STEP_MILLIS) {
      long unused = term.step(new LeaderLoop.Latest(state, nanos()));
    }
    return proposed.stream().filter(AgentEvent.AgentLost.class::isInstance).count();
  }

  @Test
  void nobodyIsLostWhileLeadershipIsHandedOverButALeaseLater() {
    assertEquals(0, lostUntil(2 * LEASE_MILLIS - STEP_MILLIS));
    assertEquals(1, handovers);
    assertEquals(3, lostUntil(2 * LEASE_MILLIS + 2 * STEP_MILLIS));
    assertEquals(1, handovers);
  }

  @Test
  void aNewLeaderThatHasHeardNoAgentWaitsForTheLongestLease() {
    term = termWith(new LeaderSettings(LEASE_MILLIS, LONGEST_LEASE_MILLIS));
    assertEquals(0, lostUntil(LEASE_MILLIS + STEP_MILLIS));
    assertEquals(1, handovers, "another coordinator may hear them");
    assertEquals(0, lostUntil(LONGEST_LEASE_MILLIS - STEP_MILLIS));
    assertEquals(3, lostUntil(LONGEST_LEASE_MILLIS + STEP_MILLIS));
  }

  @Test
  void afterTheFirstAgentIsHeardTheOthersHaveOneLease() {
    term = termWith(new LeaderSettings(LEASE_MILLIS, LONGEST_LEASE_MILLIS));
    assertEquals(0, lostUntil(10_000));
    AgentId first = new AgentId("a1");
    liveness.heard(first, state.agents().get(first).incarnation());
    assertEquals(0, lostUntil(10_000 + LEASE_MILLIS - STEP_MILLIS));
    liveness.heard(first, state.agents().get(first).incarnation());
    assertEquals(2, lostUntil(10_000 + LEASE_MILLIS + 2 * STEP_MILLIS));
  }
}

package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.process.HostPort;
import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What agents say counts from when it comes, not from when there is time for it. */
final class BusySessionsTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 1);

  private final AtomicLong clock = new AtomicLong();
  private final AgentLiveness liveness = new AgentLiveness(clock::get);
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private final InMemoryReplicatedState replicated = new InMemoryReplicatedState();
  private final Backlog backlog = new Backlog(waiting::add, clock::get);
  private final RecordedConnection connection = new RecordedConnection();
  private ConnectionHandler<AgentMessage, CoordinatorMessage> handler;

  private void work() {
    while (!waiting.isEmpty()) {
      waiting.remove().run();
    }
  }

  private long heardAt() {
    AgentState agent = Objects.requireNonNull(replicated.state().agent(new AgentId("a1")));
    return liveness.of(agent.id(), agent.incarnation()).orElseThrow().nanos();
  }

  private void heartbeat(AgentHeartbeat.Builder content) {
    handler.onMessage(connection, AgentMessage.newBuilder().setHeartbeat(content).build());
  }

  @BeforeEach
  void connect() {
    replicated.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    SessionService service =
        new SessionService(
            replicated,
            new Membership("c1", List.of(new ClusterMember("c1", ANY, ANY, ANY))),
            liveness,
            new LiveProgress(),
            new SessionSettings(LeaderFixture.SHORT_LEASE_MILLIS),
            new SessionService.Owner(backlog, clock::get, PortProbes.NONE, backlog::nanos));
    service.listen();
    replicated.takeLeadership();
    handler = service.connection();
    handler.onOpen(connection);
    handler.onMessage(
        connection, AgentMessage.newBuilder().setHello(SessionFuzzTest.hello()).build());
    work();
    connection.sent.clear();
  }

  @Test
  void heartbeatsAreAnsweredAndDoNotPileUpBehindOtherWork() {
    backlog.execute(() -> {});
    clock.set(Duration.ofSeconds(1).toNanos());
    for (int sequence = 1; sequence <= 500; sequence++) {
      heartbeat(AgentHeartbeat.newBuilder().setSequence(sequence));
    }
    heartbeat(AgentHeartbeat.newBuilder().setSequence(501).setDiskFull(true));
    assertEquals(501, connection.sent.stream().filter(CoordinatorMessage::hasConfirmed).count());
    assertTrue(connection.reading);
    work();
    assertEquals(
        List.of(1L, 501L),
        connection.sent.stream()
            .filter(CoordinatorMessage::hasHeartbeatReply)
            .map(reply -> reply.getHeartbeatReply().getSequence())
            .toList());
  }

  @Test
  void aLeaderWhoseThreadIsStuckDoesNotPretendToWork() {
    backlog.execute(() -> {});
    clock.set(Duration.ofSeconds(31).toNanos());
    heartbeat(AgentHeartbeat.newBuilder());
    assertEquals(List.of(), connection.sent);
  }

  @Test
  void anAgentIsHeardWhileTheSessionsThreadIsBusy() {
    assertEquals(0, heardAt());

    clock.set(7);
    heartbeat(AgentHeartbeat.newBuilder());
    assertEquals(7, heardAt());
    clock.set(9);
    work();
    assertEquals(7, heardAt(), "it may have died since");
  }
}

package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.process.HostPort;
import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a coordinator that does not lead says to an agent. */
final class WaitingForALeaderTest {
  private static final Membership MEMBERS =
      new Membership("c1", List.of(member("c1", 1), member("c2", 2)));

  private final InMemoryReplicatedState replicated = new InMemoryReplicatedState();
  private final SessionService service = SessionFuzzTest.service(replicated, MEMBERS);

  private static ClusterMember member(String id, int port) {
    HostPort address = new HostPort(id, port);
    return new ClusterMember(id, address, address, address);
  }

  @BeforeEach
  void begin() {
    replicated.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    service.listen();
  }

  private RecordedConnection hello(long lostTerm) {
    RecordedConnection connection = new RecordedConnection();
    ConnectionHandler<AgentMessage, CoordinatorMessage> handler = service.connection();
    handler.onOpen(connection);
    AgentHello hello = SessionFuzzTest.hello().toBuilder().setLostTerm(lostTerm).build();
    handler.onMessage(connection, AgentMessage.newBuilder().setHello(hello).build());
    return connection;
  }

  private static void assertSentTo(String leader, RecordedConnection connection) {
    assertEquals(1, connection.sent.size());
    assertEquals(leader, connection.sent.get(0).getNotLeader().getLeaderSessionAddress());
    assertFalse(connection.open);
  }

  private void assertWaits(RecordedConnection connection) {
    service.sweep();
    assertTrue(connection.open);
    assertEquals(List.of(), connection.sent);
  }

  @Test
  void anAgentIsSentToTheLeaderAtOnce() {
    replicated.follow("c2");
    assertSentTo("c2:2", hello(0));
  }

  @Test
  void withoutALeaderItWaitsUntilThereIsOne() {
    RecordedConnection agent = hello(0);
    assertWaits(agent);
    replicated.follow("c2");
    assertSentTo("c2:2", agent);
  }

  @Test
  void itWaitsWhileTheOnlyLeaderKnownIsTheOneItLost() {
    replicated.follow("c2");
    RecordedConnection agent = hello(replicated.leadership().currentTerm());
    assertWaits(agent);
    replicated.follow("c2"); // elected again, in a newer term
    assertSentTo("c2:2", agent);
  }

  @Test
  void itIsWelcomeWhereItWaitsWhenThatOneIsElected() {
    RecordedConnection agent = hello(1);
    assertWaits(agent);
    replicated.takeLeadership();
    assertTrue(agent.sent.get(0).hasWelcome());
    assertTrue(agent.open);
  }
}

package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.process.HostPort;
import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;

/**
 * Whatever an agent says, well-formed as protobuf, the service answers, or refuses it and closes.
 * Only what {@code IllegalArgumentException} says is a refusal; anything else would halt the
 * process.
 */
final class SessionFuzzTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 1);
  private static final Membership MEMBERS =
      new Membership("c1", List.of(new ClusterMember("c1", ANY, ANY, ANY)));

  /** The first byte's lowest bit: whether a good hello comes before. Then delimited messages. */
  @FuzzTest(maxDuration = "2m")
  void anyMessagesAreAnsweredOrRefused(byte[] bytes) throws IOException {
    InMemoryReplicatedState replicated = new InMemoryReplicatedState();
    replicated.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    replicated.applyAsOther(
        List.of(new JobEvent.SubmitJob("r1", Scenario.spec(Scenario.policy(3_600_000, 60_000)))));
    replicated.takeLeadership();
    SessionService service = service(replicated, MEMBERS);
    service.listen();
    ConnectionHandler<AgentMessage, CoordinatorMessage> handler = service.connection();
    RecordedConnection connection = new RecordedConnection();
    handler.onOpen(connection);
    ByteArrayInputStream in = new ByteArrayInputStream(bytes);
    if ((in.read() & 1) == 1) {
      handler.onMessage(connection, AgentMessage.newBuilder().setHello(hello()).build());
      assertTrue(connection.sent.get(0).hasWelcome());
    }
    int said = say(handler, connection, in);
    assertTrue(connection.sent.size() <= 8 * (said + 2) + 2 * bytes.length, "an answer or some");
    service.sweep();
    if (!connection.open) {
      CoordinatorMessage last = connection.sent.get(connection.sent.size() - 1);
      assertTrue(last.hasRefused() || last.hasNotLeader(), last::toString);
      assertEquals(1, connection.ends);
    }
  }

  private static int say(
      ConnectionHandler<AgentMessage, CoordinatorMessage> handler,
      RecordedConnection connection,
      ByteArrayInputStream in)
      throws IOException {
    int said = 0;
    while (connection.open) {
      AgentMessage message;
      try {
        message = AgentMessage.parseDelimitedFrom(in);
      } catch (InvalidProtocolBufferException notAMessage) {
        return said;
      }
      if (message == null) {
        return said;
      }
      handler.onMessage(connection, message);
      said++;
    }
    return said;
  }

  /** One that does everything in the caller's thread, at once. */
  static SessionService service(ReplicatedState replicated, Membership members) {
    return new SessionService(
        replicated,
        members,
        new AgentLiveness(() -> 0),
        new LiveProgress(),
        new SessionSettings(LeaderFixture.SHORT_LEASE_MILLIS),
        new SessionService.Owner(Runnable::run, () -> 0));
  }

  static AgentHello hello() {
    return AgentHello.newBuilder()
        .setProtocolVersion(1)
        .setAgentId("a1")
        .setNonce("n1")
        .setDataHost("localhost")
        .setDataPort(1)
        .setSlots(4)
        .build();
  }
}

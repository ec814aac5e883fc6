package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.cairn.admin.answer.LogLine;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.HostPort;
import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.JobLine;
import io.cairn.protocol.v1.PlanAnswer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the leader answers a heartbeat, whatever it contains. */
final class HeartbeatEntriesTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 1);

  private final LiveProgress progress = new LiveProgress();
  private final RecordedConnection connection = new RecordedConnection();
  private ConnectionHandler<AgentMessage, CoordinatorMessage> leader;

  @BeforeEach
  void register() {
    InMemoryReplicatedState replicated = new InMemoryReplicatedState();
    replicated.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    replicated.applyAsOther(
        List.of(new JobEvent.SubmitJob("r1", Scenario.spec(Scenario.policy(3_600_000, 60_000)))));
    replicated.takeLeadership();
    SessionService service =
        new SessionService(
            replicated,
            new Membership("c1", List.of(new ClusterMember("c1", ANY, ANY, ANY))),
            new AgentLiveness(() -> 0),
            progress,
            new SessionSettings(LeaderFixture.SHORT_LEASE_MILLIS),
            new SessionService.Owner(Runnable::run, () -> 0));
    service.listen();
    leader = service.connection();
    leader.onOpen(connection);
    leader.onMessage(
        connection, AgentMessage.newBuilder().setHello(SessionFuzzTest.hello()).build());
  }

  private void assertAnswered(AgentHeartbeat.Builder heartbeat, String what) {
    connection.sent.clear();
    leader.onMessage(connection, AgentMessage.newBuilder().setHeartbeat(heartbeat).build());
    assertTrue(
        connection.open && connection.sent.stream().anyMatch(CoordinatorMessage::hasHeartbeatReply),
        () -> what + ": " + connection.sent);
  }

  @Test
  void aLineOfNoJobCostsNeitherTheSessionNorTheRestOfItsHeartbeat() {
    var answer =
        progress.plans().ask(Pools.DEFAULT, "jar", List.of(), "Shop", Map.of()).orElseThrow();

    assertAnswered(
        AgentHeartbeat.newBuilder()
            .addLines(JobLine.newBuilder().setJobId(0).setAtMillis(1))
            .addLines(JobLine.newBuilder().setJobId(1).setAtMillis(2))
            .addPlans(PlanAnswer.newBuilder().setNumber(1)),
        "a line of job 0");

    assertEquals(
        List.of(2L),
        progress.log().newest(new JobId(1), 10).stream().map(LogLine::atMillis).toList());
    assertTrue(answer.isDone());
  }

  /** The fields come from the schema, so the test also covers those that are added later. */
  @Test
  void noValueOfAnyFieldEndsTheSession() {
    for (int seed = 1; seed <= 500; seed++) {
      AgentHeartbeat.Builder heartbeat = AgentHeartbeat.newBuilder();
      fill(heartbeat, new Random(seed));
      assertAnswered(heartbeat.clearLeaving().clearStopping(), "seed " + seed);
    }
  }

  private static void fill(Message.Builder message, Random random) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      for (int count = random.nextInt(3); count > 0; count--) {
        if (field.isRepeated()) {
          message.addRepeatedField(field, value(message, field, random));
        } else {
          message.setField(field, value(message, field, random));
        }
      }
    }
  }

  private static Object value(Message.Builder parent, FieldDescriptor field, Random random) {
    int choice = random.nextInt(5);
    return switch (field.getJavaType()) {
      case INT -> List.of(1, 2, -1, Integer.MIN_VALUE, Integer.MAX_VALUE).get(choice);
      case LONG -> List.of(1L, 2L, -1L, Long.MIN_VALUE, Long.MAX_VALUE).get(choice);
      case FLOAT -> Float.NaN;
      case DOUBLE -> Double.NaN;
      case BOOLEAN -> true;
      case STRING -> List.of("in", " ", "\n\0", "{", "é".repeat(3_000)).get(choice);
      case BYTE_STRING -> ByteString.copyFrom(new byte[choice]);
      case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(choice * choice);
      case MESSAGE -> {
        Message.Builder child = parent.newBuilderForField(field);
        fill(child, random);
        yield child.build();
      }
    };
  }
}

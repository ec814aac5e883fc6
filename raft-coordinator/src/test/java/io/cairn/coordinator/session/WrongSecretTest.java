package io.cairn.coordinator.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.TlsCast;
import io.cairn.process.HostPort;
import io.cairn.process.tls.Peers;
import io.cairn.process.tls.Tls;
import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.channel.FramedClient;
import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.channel.FramedPreamble;
import io.cairn.protocol.channel.ProofKeys;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WrongSecretTest {
  @TempDir Path directory;

  private static Optional<ProofKeys> secret(String letter) {
    return Optional.of(() -> List.of(letter.repeat(32).getBytes(UTF_8)));
  }

  @Test
  void anAgentWithAnotherSecretIsNamedByItsCertificate() throws Exception {
    TlsCast cast = new TlsCast(directory);
    HostPort any = new HostPort("127.0.0.1", 1);
    LiveProgress progress = new LiveProgress();
    try (Tls ours = cast.coordinator("c1");
        Tls theirs = cast.agent("a7");
        InMemoryReplicatedState replica = new InMemoryReplicatedState();
        SessionServer server =
            new SessionServer(
                replica,
                new Membership("c1", List.of(new ClusterMember("c1", any, any, any))),
                new AgentLiveness(System::nanoTime),
                progress,
                new SessionSettings(3_000).provenBy(secret("a")),
                (what, cause) -> fail(what));
        FramedClient client =
            new FramedClient(
                FramedPreamble.SESSION.provenBy(secret("b")),
                TlsCast.engines(theirs, Peers.COORDINATORS))) {
      server.start(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
          TlsCast.engines(ours, Peers.AGENTS));

      var unused =
          client.connect(
              InetSocketAddress.createUnresolved("127.0.0.1", server.address().getPort()),
              Duration.ofSeconds(20),
              CoordinatorMessage.parser(),
              new ConnectionHandler<CoordinatorMessage, AgentMessage>() {
                @Override
                public void onOpen(FramedConnection<AgentMessage> connection) {}

                @Override
                public void onMessage(
                    FramedConnection<AgentMessage> connection, CoordinatorMessage message) {}

                @Override
                public void onClosed(FramedConnection<AgentMessage> connection, String reason) {}
              });

      Await.until("a refusal", () -> !progress.refusals().of(replica.state()).isEmpty());
      ReplicaInfo.RefusedAgent refusal = progress.refusals().of(replica.state()).get(0);
      assertEquals("a7", refusal.agent());
      assertTrue(refusal.why().contains("agentSecret"), refusal::why);
    }
  }
}

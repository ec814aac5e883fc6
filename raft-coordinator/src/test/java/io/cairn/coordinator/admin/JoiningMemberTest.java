package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.process.HostPort;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whoever adds a coordinator asks again while it gets the log. Until it has applied the first
 * entries, it holds a log and cannot say whose.
 */
@Tag("slow")
class JoiningMemberTest {
  private static final String HERE = "127.0.0.1";

  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final HttpClient client = HttpClient.newHttpClient();
  private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
  private volatile boolean empty = true;
  private volatile String itsCluster = "";
  private AdminServer server;
  private OrphanSweep orphans;
  private HttpServer newcomer;

  @BeforeEach
  void start() throws Exception {
    ClusterMember self =
        new ClusterMember(
            "c1", new HostPort(HERE, 1), new HostPort(HERE, 2), new HostPort(HERE, 3));
    SilentGroup group =
        new SilentGroup(replica) {
          @Override
          public CompletableFuture<Void> change(Optional<HostPort> goes, Optional<HostPort> comes) {
            empty = false;
            return caughtUp;
          }
        };
    CurrentMembership members =
        new CurrentMembership(new Membership("c1", List.of(self)), replica::state);
    orphans = new OrphanSweep(replica, blobs);
    server =
        AdminFixture.open(
            new HostPort(HERE, 0), new Cluster(replica, group, members), blobs, orphans);
    server.start();
    replica.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    replica.takeLeadership();
    newcomer = HttpServer.create(new HostPort(HERE, 0).resolve(), 0);
    newcomer.createContext("/", this::describeItself);
    newcomer.start();
  }

  @AfterEach
  void stop() {
    newcomer.stop(0);
    server.close();
    orphans.close();
  }

  @Test
  void theLogThatItGetsIsNotTakenForThatOfAnotherCluster() throws Exception {
    beginToAdd();
    HttpResponse<String> again = add();
    assertEquals(202, again.statusCode(), again.body());
    caughtUp.complete(null);
    assertEquals(200, lastAnswer().statusCode());
  }

  @Test
  void aLogThatItHadBeforeIsRefused() throws Exception {
    empty = false;
    assertRefused("c4 holds a log already");
  }

  @Test
  void aLogThatNamesAnotherClusterIsRefusedAtAnyTime() throws Exception {
    beginToAdd();
    itsCluster = "cluster-2";
    assertRefused("of the cluster cluster-2");
  }

  private void beginToAdd() throws Exception {
    for (int i = 0; i < 10 && empty; i++) {
      assertEquals(202, add().statusCode());
    }
    assertFalse(empty, "it gets the log");
  }

  private void assertRefused(String why) throws Exception {
    HttpResponse<String> answer = lastAnswer();
    assertEquals(409, answer.statusCode(), answer.body());
    assertTrue(answer.body().contains(why), answer.body());
  }

  /** On a busy machine the first ones may say that it goes on. */
  private HttpResponse<String> lastAnswer() throws Exception {
    HttpResponse<String> answer = add();
    for (int i = 0; i < 10 && answer.statusCode() == 202; i++) {
      answer = add();
    }
    return answer;
  }

  private HttpResponse<String> add() throws Exception {
    String at = HERE + ":" + newcomer.getAddress().getPort();
    String body = "{'id':'c4','raft':'127.0.0.1:7','session':'%s','admin':'%s'}".formatted(at, at);
    URI members = URI.create("http://" + HERE + ":" + server.port() + "/api/v1/members");
    return client.send(
        HttpRequest.newBuilder(members).POST(BodyPublishers.ofString(json(body))).build(),
        BodyHandlers.ofString());
  }

  private void describeItself(HttpExchange exchange) throws IOException {
    byte[] view =
        json("{'id':'c4','raft':'127.0.0.1:7','clusterId':'%s','empty':%s}")
            .formatted(itsCluster, empty)
            .getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(200, view.length);
      exchange.getResponseBody().write(view);
    }
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}

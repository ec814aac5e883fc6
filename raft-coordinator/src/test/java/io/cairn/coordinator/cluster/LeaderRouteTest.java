package io.cairn.coordinator.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.Problem;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Caller;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.process.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LeaderRouteTest {
  private final ExecutorService executor = Executors.newFixedThreadPool(2);
  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  private LeaderRoute route(int leaderPort) {
    Membership membership =
        new Membership("c1", List.of(member("c1", 1), member("c2", leaderPort)));
    return new LeaderRoute(
        replica,
        new CurrentMembership(membership, replica::state),
        new Forwarding("c1", new PeerClient(executor, Optional.empty())),
        executor);
  }

  private static ClusterMember member(String id, int port) {
    HostPort address = new HostPort("127.0.0.1", port);
    return new ClusterMember(id, address, address, address);
  }

  private static Call call() {
    return new Call(
        "POST",
        "/api/v1/x",
        List.of("x"),
        Map.of(),
        "{}",
        new Caller("p", "", "", "application/json"));
  }

  private static CompletableFuture<Reply> ask(LeaderRoute route) {
    return route.onLeader(call(), term -> CompletableFuture.completedFuture(Reply.ok(Map.of())));
  }

  private static Problem refusal(LeaderRoute route) {
    return Failures.problemOf(assertThrows(CompletionException.class, ask(route)::join));
  }

  /** Its connections stay open, as nothing closes them. */
  @Test
  void aCommandForALeaderWhoseMachineIsGoneGoesToTheNextOne() throws Exception {
    try (ServerSocket gone = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      replica.follow("c2");
      CompletableFuture<Reply> answer = ask(route(gone.getLocalPort()));
      try (Socket asked = gone.accept()) {
        assertTrue(asked.getInputStream().read() >= 0);
        assertFalse(answer.isDone());
        replica.takeLeadership();
        assertEquals(200, answer.get(2, TimeUnit.SECONDS).status());
      }
    }
  }

  @Test
  void aCommandForALeaderThatIsGoneHasAnUnknownOutcome() throws IOException {
    int free;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      free = socket.getLocalPort();
    }
    replica.follow("c2");
    Problem refused = refusal(route(free));
    assertEquals(503, refused.status(), refused.toString());
    assertEquals("outcome-unknown", refused.code(), refused.toString());
  }

  @Test
  void workInTheBlobStoreMayTakeLongerThanAConsensus() throws Exception {
    replica.takeLeadership();
    long millis = Limits.consensus(replica).toMillis() + 300;
    CompletableFuture<Reply> answer =
        route(2)
            .workOnLeader(
                call(),
                term ->
                    new CompletableFuture<Reply>()
                        .completeOnTimeout(Reply.ok(Map.of()), millis, TimeUnit.MILLISECONDS));
    assertEquals(200, answer.get(60, TimeUnit.SECONDS).status());
  }

  @Test
  void aCommandWhileNobodyLeadsIsToldSo() {
    Problem refused = refusal(route(2));
    assertEquals(503, refused.status(), refused.toString());
    assertEquals("no-leader", refused.code(), refused.toString());
  }
}

package io.cairn.coordinator.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import io.cairn.coordinator.replication.node.JraftReplicatedState;
import io.cairn.coordinator.replication.node.TestCluster;
import io.cairn.process.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real replica whose only live peer takes several election timeouts to grant its vote. */
@Tag("slow")
class SlowVoterTest {
  private static final Executor SLOWLY = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

  private final List<Long> termsAskedFor = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Long> termLed = new CompletableFuture<>();

  @Test
  void theCandidateWinsItsFirstElection(@TempDir Path root) throws Exception {
    try (TestCluster cluster = new TestCluster(root, 3)) {
      ReplicationSettings settings =
          new ReplicationSettings(
              cluster.membership("c1"),
              root.resolve("c1"),
              true,
              ReplicationSettings.DEFAULT_ELECTION_TIMEOUT,
              Patience.LONGEST,
              ReplicationSettings.DEFAULT_MAX_ELECTION_DELAY,
              Duration.ZERO);
      JraftReplicatedState candidate =
          TestCluster.started(
              () -> new JraftReplicatedState(settings, (what, cause) -> cluster.faults.add(what)));
      BoltRpcServer voter = voter(cluster.membership("c2").self().raft().port());
      try {
        voter.init(null);
        assertEquals(List.of(Await.get(termLed)), termsAskedFor);
        assertEquals(List.of(), cluster.faults);
      } finally {
        candidate.close();
        voter.shutdown();
      }
    }
  }

  private BoltRpcServer voter(int port) {
    BoltRpcServer server =
        new BoltRpcServer(new com.alipay.remoting.rpc.RpcServer("127.0.0.1", port, true));
    server.registerProcessor(new PingRequestProcessor(null));
    server.registerProcessor(new Handler<>(RequestVoteRequest.class, this::vote));
    server.registerProcessor(
        new Handler<>(
            AppendEntriesRequest.class, (call, request) -> termLed.complete(request.getTerm())));
    return server;
  }

  private void vote(RpcContext call, RequestVoteRequest request) {
    RequestVoteResponse.Builder granted = RequestVoteResponse.newBuilder().setGranted(true);
    if (request.getPreVote()) {
      call.sendResponse(granted.setTerm(0).build());
    } else {
      termsAskedFor.add(request.getTerm());
      SLOWLY.execute(() -> call.sendResponse(granted.setTerm(request.getTerm()).build()));
    }
  }

  private record Handler<T>(Class<T> type, BiConsumer<RpcContext, T> action)
      implements RpcProcessor<T> {
    @Override
    public void handleRequest(RpcContext call, T request) {
      action.accept(call, request);
    }

    @Override
    public String interest() {
      return type.getName();
    }
  }
}

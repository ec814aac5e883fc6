package io.cairn.coordinator.replication.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.node.TestCluster;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One voter is exchanged for another while the leader, with the new one, is cut off from the other
 * two. These elect a leader of their own and go on. What the old one still says must not be read.
 */
@Tag("slow")
class ReadsDuringExchangeTest {
  private static final String GROUP = "exchange";

  @TempDir private Path directory;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Replica> replicas = new ArrayList<>();

  /** Those that hear nothing from the rest, nor the rest from them. */
  private volatile Set<String> apart = Set.of();

  private boolean isCut(String from, String to) {
    return !apart.isEmpty() && apart.contains(from) != apart.contains(to);
  }

  /** A plain node of jraft with our answer to those who want to read. */
  private final class Replica extends StateMachineAdapter {
    private final PeerId id;
    private final RpcServer server;
    private final NodeImpl node;
    private volatile long value;

    Replica(List<PeerId> voters, PeerId id, int electionMillis) throws Exception {
      this.id = id;
      NodeManager.getInstance().addAddress(id.getEndpoint());
      server = RpcFactoryHelper.rpcFactory().createRpcServer(id.getEndpoint());
      server.registerProcessor(new PingRequestProcessor(threads));
      server.registerProcessor(new ReadRequests(threads));
      server.registerProcessor(
          new AppendEntriesRequestProcessor(threads) {
            @Override
            public Message processRequest0(
                RaftServerService service, AppendEntriesRequest request, RpcRequestClosure done) {
              return isCut(request.getServerId(), request.getPeerId())
                  ? null
                  : super.processRequest0(service, request, done);
            }
          });
      server.registerProcessor(
          new RequestVoteRequestProcessor(threads) {
            @Override
            public Message processRequest0(
                RaftServerService service, RequestVoteRequest request, RpcRequestClosure done) {
              return isCut(request.getServerId(), request.getPeerId())
                  ? null
                  : super.processRequest0(service, request, done);
            }
          });
      assertTrue(server.init(null));
      Path own = Files.createDirectories(directory.resolve(String.valueOf(id.getPort())));
      NodeOptions options = new NodeOptions();
      options.setFsm(this);
      options.setElectionTimeoutMs(electionMillis);
      options.setInitialConf(new Configuration(voters));
      options.setLogUri(own.resolve("log").toString());
      options.setRaftMetaUri(own.resolve("meta").toString());
      node = (NodeImpl) RaftServiceFactory.createAndInitRaftNode(GROUP, id, options);
      replicas.add(this);
    }

    @Override
    public void onApply(Iterator entries) {
      while (entries.hasNext()) {
        value = entries.getData().duplicate().getLong();
        if (entries.done() != null) {
          entries.done().run(Status.OK());
        }
        entries.next();
      }
    }

    void write(long next) throws Exception {
      CompletableFuture<Status> written = new CompletableFuture<>();
      ByteBuffer data = ByteBuffer.allocate(Long.BYTES).putLong(next).flip();
      node.apply(new Task(data, written::complete));
      Status status = written.get(60, TimeUnit.SECONDS);
      assertTrue(status.isOk(), status.toString());
    }

    /** As jraft answers it, or as this replica does; -1: refused. */
    long read(boolean asJraft) throws Exception {
      SteadyVoters voters = SteadyVoters.of(node);
      CompletableFuture<Long> read = new CompletableFuture<>();
      node.readIndex(
          new byte[0],
          new ReadIndexClosure(TimeUnit.SECONDS.toMillis(20)) {
            @Override
            public void run(Status status, long index, byte[] context) {
              if (status.isOk() && !asJraft) {
                voters.ifStill(threads, () -> read.complete(value), why -> read.complete(-1L));
              } else {
                read.complete(status.isOk() ? value : -1L);
              }
            }
          });
      return read.get(60, TimeUnit.SECONDS);
    }

    void close() throws InterruptedException {
      node.shutdown();
      node.join();
      server.shutdown();
      NodeManager.getInstance().removeAddress(id.getEndpoint());
    }
  }

  @AfterEach
  void close() throws Exception {
    for (Replica replica : replicas) {
      replica.close();
    }
    threads.shutdownNow();
  }

  private static PeerId peer() throws Exception {
    return new PeerId("127.0.0.1", TestCluster.freePort());
  }

  private static Replica leaderOf(List<Replica> some) {
    Await.until("one of them leads", () -> some.stream().anyMatch(r -> r.node.isLeader()));
    return some.stream().filter(r -> r.node.isLeader()).findFirst().orElseThrow();
  }

  @Test
  void aLeaderThatWasReplacedMeanwhileConfirmsNoRead() throws Exception {
    JraftGuards.install();
    List<PeerId> voters = List.of(peer(), peer(), peer());
    // The first to stand leads; it does not step down soon, as one that stood still would not.
    Replica old = new Replica(voters, voters.get(0), 700);
    Replica b = new Replica(voters, voters.get(1), 3_000);
    Replica c = new Replica(voters, voters.get(2), 3_000);
    assertEquals(old, leaderOf(List.of(old, b, c)));
    old.write(1);
    assertEquals(1, old.read(false));
    Replica added = new Replica(List.of(), peer(), 3_000);
    old.node.resetElectionTimeoutMs(60_000);

    apart = Set.of(old.id.toString(), added.id.toString());
    old.node.changePeers(new Configuration(List.of(old.id, b.id, added.id)), status -> {});
    Replica next = leaderOf(List.of(b, c));
    next.write(2);

    assertTrue(old.node.isLeader(), "it does not know yet");
    Await.until("the new one has the log", () -> added.value == 1);
    assertEquals(1, old.read(true), "what jraft alone would answer: the fault is really there");
    assertEquals(-1, old.read(false));
    assertEquals(-1, added.read(false));
    assertEquals(2, next.read(false));
    assertFalse(SteadyVoters.of(old.node).areStill());
  }
}

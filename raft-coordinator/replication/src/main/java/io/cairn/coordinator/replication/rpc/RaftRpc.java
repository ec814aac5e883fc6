package io.cairn.coordinator.replication.rpc;

import com.alipay.remoting.ConnectionEventType;
import com.alipay.remoting.config.BoltServerOption;
import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.alipay.sofa.jraft.util.ThreadPoolUtil;
import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.coordinator.replication.ReplicaStartException.Reason;
import io.cairn.coordinator.replication.election.VoteRequests;
import io.cairn.process.HostPort;
import io.cairn.protocol.channel.TlsEngines;
import io.cairn.protocol.channel.TlsGate;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The server that receives the Raft messages of the other coordinators. It differs from jraft's
 * default server in two ways. It binds only one address, and it does not serve jraft's
 * administration calls, which have no authentication.
 */
public final class RaftRpc implements AutoCloseable {
  private static final int THREADS = 4;

  /**
   * The capacity of the request queue. It is ample, because peers send only a few requests before
   * they wait for responses.
   */
  private static final int MAX_WAITING = 1_024;

  private final Endpoint endpoint;
  private final BoltRpcServer server;
  private final ExecutorService executor;
  private final AtomicBoolean closed;

  private RaftRpc(
      Endpoint endpoint, BoltRpcServer server, ExecutorService executor, AtomicBoolean closed) {
    this.endpoint = endpoint;
    this.server = server;
    this.executor = executor;
    this.closed = closed;
  }

  /** Receives what the server observes. The methods must not block. */
  public interface Events {
    /** Called for each message from a leader. */
    default void heard(long term, String peer) {}

    /** Called when the leader hands over to this replica. */
    default void askedToLead(TimeoutNowRequest request) {}

    /** Called when the connection of another coordinator has closed. */
    default void connectionLost() {}

    /** Returns the policy for granting pre-votes. */
    default VoteRequests.Candidates candidates() {
      return VoteRequests.Candidates.WELCOME;
    }

    /**
     * Called when another coordinator requests this replica's snapshot, but the snapshot cannot be
     * read.
     */
    default void snapshotUnreadable(String why) {}
  }

  /**
   * Binds the port and starts serving requests for the node with the advertised address.
   *
   * @param bind the address to listen on
   * @param advertised the address by which the other coordinators name this one in their messages
   * @param events the listener for incoming messages and closed connections
   * @param tls if present, every client must use TLS with a coordinator's certificate
   */
  public static RaftRpc start(
      HostPort bind, HostPort advertised, Events events, Optional<TlsEngines> tls)
      throws ReplicaStartException {
    ProtobufMsgFactory.load();
    Endpoint endpoint = JraftAddresses.endpoint(advertised);
    // Use a pool with a queue. jraft's own pools have none, so they would reject a message whenever
    // all four threads are busy.
    ExecutorService executor =
        ThreadPoolUtil.newBuilder()
            .poolName("raft-rpc-" + bind.port())
            .enableMetric(false)
            .coreThreads(THREADS)
            .maximumThreads(THREADS)
            .keepAliveSeconds(60L)
            .workQueue(new LinkedBlockingQueue<>(MAX_WAITING))
            .threadFactory(new NamedThreadFactory("raft-rpc-" + bind.port() + "-", true))
            .build();
    RpcServer bolt = new RpcServer(bind.host(), bind.port(), true);
    tls.map(RaftTls::accepting)
        .ifPresent(before -> bolt.option(BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER, before));
    BoltRpcServer server = new BoltRpcServer(bolt);
    AppendRequests append = new AppendRequests(executor, events::heard);
    server.registerConnectionClosedEventListener(append);
    bolt.addConnectionEventProcessor(
        ConnectionEventType.CLOSE,
        (remote, connection) -> {
          // Ignore a client that failed the TLS handshake, because it was not a coordinator.
          if (tls.isEmpty() || (connection != null && TlsGate.passed(connection.getChannel()))) {
            events.connectionLost();
          }
        });
    // Bolt keeps accepting connections for a moment after its shutdown. Close them, because a peer
    // would keep using such a dead connection even after this replica has restarted.
    AtomicBoolean closed = new AtomicBoolean();
    bolt.addConnectionEventProcessor(
        ConnectionEventType.CONNECT,
        (remote, connection) -> {
          if (closed.get()) {
            connection.close();
          }
        });
    server.registerProcessor(append);
    server.registerProcessor(new SnapshotRequests(executor, events::snapshotUnreadable));
    server.registerProcessor(new InstallSnapshotRequestProcessor(executor));
    server.registerProcessor(new VoteRequests(executor, events.candidates()));
    server.registerProcessor(new PingRequestProcessor(executor));
    server.registerProcessor(new HandoverRequests(executor, events::askedToLead));
    server.registerProcessor(new ReadRequests(executor));
    try {
      if (!server.init(null)) {
        throw new IllegalStateException("not started");
      }
    } catch (RuntimeException e) {
      executor.shutdownNow();
      throw new ReplicaStartException(
          Reason.ADDRESS_IN_USE,
          bind + " cannot be bound; is the port in use, or is the host not this machine?",
          e);
    }
    NodeManager.getInstance().addAddress(endpoint);
    return new RaftRpc(endpoint, server, executor, closed);
  }

  @Override
  public void close() {
    closed.set(true);
    NodeManager.getInstance().removeAddress(endpoint);
    server.shutdown();
    executor.shutdownNow();
  }
}

package io.cairn.agent.channel;

import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * This agent's end of the data plane, the network over which tasks exchange records. It runs a
 * server for incoming connections, and manages the outgoing connections to other agents. One thread
 * serves the incoming connections, and another the outgoing ones. This class is thread-safe.
 */
public final class DataPlane implements AutoCloseable {
  private final ReceiverRegistry registry = new ReceiverRegistry();
  private final NioEventLoopGroup receiving =
      new NioEventLoopGroup(1, new DefaultThreadFactory("data-receive", true));
  private final NioEventLoopGroup sending =
      new NioEventLoopGroup(1, new DefaultThreadFactory("data-send", true));
  private final ChannelGroup accepted = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final AtomicBoolean closed = new AtomicBoolean();
  private final WaitingBytes waiting = new WaitingBytes();
  private final DataConnections connections;
  private final DataServer server;

  private DataPlane(
      InetSocketAddress bind, String agentId, Supplier<String> clusterId, ChannelGuard guard)
      throws IOException {
    connections = new DataConnections(sending.next(), clusterId, agentId, guard);
    Supplier<DataServer.Start> starts =
        () -> new DataServer.Start(guard.accepting(), new Preamble(clusterId, agentId, true));
    try {
      server = DataServer.bind(bind, receiving, registry, starts, accepted);
    } catch (IOException e) {
      stopThreads();
      throw e;
    }
  }

  /** Starts a data plane that requires neither TLS nor a secret from other agents. */
  public static DataPlane start(InetSocketAddress bind, String agentId, Supplier<String> clusterId)
      throws IOException {
    return start(bind, agentId, clusterId, ChannelGuard.none());
  }

  /**
   * Binds the server and starts the threads.
   *
   * @param bind the address to listen on; port 0 selects any free port
   * @param clusterId supplies the cluster id for each new connection. The id is empty until this
   *     agent has joined a cluster, and all connections are refused until then.
   * @param guard the security requirements for other agents
   * @throws IOException if the address cannot be bound
   */
  public static DataPlane start(
      InetSocketAddress bind, String agentId, Supplier<String> clusterId, ChannelGuard guard)
      throws IOException {
    DataPlane plane = new DataPlane(bind, agentId, clusterId, guard);
    plane.connections.startProbes();
    return plane;
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return server.port();
  }

  /** Returns the registry in which this agent's tasks register their input channels. */
  public ReceiverRegistry registry() {
    return registry;
  }

  /** Returns the outgoing connections, through which tasks open channels to other agents. */
  public DataConnections connections() {
    return connections;
  }

  /**
   * Returns the counter of the bytes that this agent's tasks cannot send yet because they lack
   * flow-control credit.
   */
  public WaitingBytes waiting() {
    return waiting;
  }

  /**
   * Closes all connections and stops the threads. The tasks that use the connections fail. Calling
   * this method again has no effect.
   */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    server.close();
    accepted.close().awaitUninterruptibly();
    stopThreads();
  }

  private void stopThreads() {
    sending.submit(connections::close).awaitUninterruptibly();
    sending.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    receiving.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}

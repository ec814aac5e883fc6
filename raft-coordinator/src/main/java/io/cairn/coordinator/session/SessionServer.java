package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.process.FaultHandler;
import io.cairn.process.health.EssentialThreads;
import io.cairn.protocol.channel.FramedPreamble;
import io.cairn.protocol.channel.FramedServer;
import io.cairn.protocol.channel.TlsEngines;
import io.cairn.protocol.v1.AgentMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The server to which agents connect. It runs on every coordinator, and a follower redirects agents
 * to the leader. This class is thread-safe. It works on one dedicated thread and on the Netty event
 * loops of its connections.
 */
public final class SessionServer implements AutoCloseable {
  private static final long SWEEP_MILLIS = 500;

  private final OwnerThread owner;
  private final Backlog backlog;
  private final AgentLiveness liveness;
  private final SocketProbes probes = new SocketProbes();
  private final SessionService service;
  private final FramedPreamble preamble;
  private @Nullable FramedServer server;

  /**
   * Creates a server that is not started yet.
   *
   * @param liveness is notified whenever a message from a registered agent arrives
   * @param progress receives the content of heartbeats while this coordinator is the leader
   */
  public SessionServer(
      ReplicatedState replicated,
      Membership membership,
      AgentLiveness liveness,
      LiveProgress progress,
      SessionSettings settings,
      FaultHandler faults) {
    this.owner = new OwnerThread(faults);
    this.backlog = new Backlog(owner, System::nanoTime);
    this.liveness = liveness;
    this.preamble = FramedPreamble.SESSION.provenBy(settings.agentSecrets());
    this.service =
        new SessionService(
            replicated,
            membership,
            liveness,
            progress,
            settings,
            new SessionService.Owner(backlog, System::nanoTime, probes, backlog::nanos));
  }

  /** Binds the address and starts serving without TLS. It may be called only once. */
  public void start(InetSocketAddress address) throws IOException {
    start(address, Optional.empty());
  }

  /**
   * Binds the address and starts serving. It may be called only once.
   *
   * @param address the address to bind; port 0 means any free port, which {@link #address} then
   *     returns
   * @param tls if present, clients must use TLS and present an agent's certificate
   * @throws IOException if the address cannot be bound; the message names the address
   */
  public synchronized void start(InetSocketAddress address, Optional<TlsEngines> tls)
      throws IOException {
    FramedServer bound =
        FramedServer.bind(address, preamble, AgentMessage.parser(), service::connection, tls);
    server = bound;
    // A hello, and the renewal of a lease under backpressure, also wait for the sessions' thread.
    liveness.measureOwnDelayWith(() -> bound.readDelayNanos() + backlog.nanos());
    service.listen();
    owner.every(SWEEP_MILLIS, service::sweep);
  }

  /** Has the threads of this server watched. Call it after the start. */
  public synchronized void watchWith(EssentialThreads essential) {
    essential.watch(owner.work());
    if (server != null) {
      server.eventLoops().forEach(essential::watchLoop);
    }
  }

  /** Returns the address that was actually bound. */
  public synchronized InetSocketAddress address() {
    if (server == null) {
      throw new IllegalStateException("the session server is not started");
    }
    return server.address();
  }

  /** Returns the current load of the sessions. */
  public SessionLoad load() {
    return service.load();
  }

  /** Closes every session and the port. It may be called repeatedly. */
  @Override
  public synchronized void close() {
    probes.close();
    service.close();
    owner.close();
    if (server != null) {
      server.close();
    }
  }
}

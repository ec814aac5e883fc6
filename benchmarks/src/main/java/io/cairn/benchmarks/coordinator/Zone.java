package io.cairn.benchmarks.coordinator;

import io.cairn.agent.session.Dialer;
import io.cairn.process.HostPort;
import io.cairn.protocol.channel.FramedClient;
import io.cairn.protocol.channel.FramedPreamble;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Simulated agents that share a loopback address, and so a zone. Each listens on its own data port,
 * because the leader proves an agent's death by its closed session and its refused port. This class
 * is not thread-safe.
 */
final class Zone implements Closeable {
  /**
   * The length of a data port's queue of connections. Nothing accepts the connections to a data
   * port, so the kernel's queue must have room for all probes of a run.
   */
  private static final int BACKLOG = 1_024;

  private static final long KEEP_ALIVE_MILLIS = 50;

  private final LoadWatch watch;
  private final FramedClient frames = new FramedClient(FramedPreamble.SESSION);
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Fleet::daemon);
  private final ScheduledExecutorService heartbeats =
      Executors.newSingleThreadScheduledExecutor(Fleet::daemon);
  private final List<ServerSocket> ports = new ArrayList<>();
  private final List<LoadAgent> agents = new ArrayList<>();

  Zone(LoadWatch watch) {
    this.watch = watch;
  }

  /**
   * Starts the agents, without waiting for their sessions.
   *
   * @param number the number of the zone, from 1, which determines the address and the agents' ids
   * @param slots the number of slots of each agent
   */
  void start(int number, int size, int slots, List<String> coordinators) throws IOException {
    String host = "127.0.0." + number;
    Dialer dialer = Dialer.of(frames);
    for (int index = 0; index < size; index++) {
      ServerSocket port = new ServerSocket(0, BACKLOG, InetAddress.getByName(host));
      ports.add(port);
      HostPort data = new HostPort(host, port.getLocalPort());
      LoadAgent agent =
          new LoadAgent(
              LoadAgent.hello("z" + number + "-a" + index, data, slots),
              coordinators,
              dialer,
              thread,
              watch);
      agents.add(agent);
      agent.start();
    }
    List<LoadAgent> all = List.copyOf(agents);
    var unused =
        heartbeats.scheduleWithFixedDelay(
            () -> all.forEach(LoadAgent::keepAlive),
            KEEP_ALIVE_MILLIS,
            KEEP_ALIVE_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /** Ends all agents without telling the leader, as if their processes were killed. */
  @Override
  public void close() throws IOException {
    for (ServerSocket port : ports) {
      port.close();
    }
    agents.forEach(LoadAgent::close);
    frames.close();
    thread.shutdownNow();
    heartbeats.shutdownNow();
    agents.forEach(agent -> watch.lost(agent.id(), "its zone is lost"));
    agents.clear();
  }
}

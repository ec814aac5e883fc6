package io.cairn.flink.connectors;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.cairn.flink.FlinkCluster;
import io.cairn.process.HostPort;
import io.cairn.process.threads.Daemons;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/** Relays the agents' sessions on loopback, and silently drops the bytes of one agent on demand. */
final class SessionCut implements FlinkCluster.Detour, Closeable {
  private final Queue<Closeable> open = new ConcurrentLinkedQueue<>();

  /** The id of the agent that is cut off, as its hello encodes it, or an empty string. */
  private volatile String victim = "";

  void cutOff(String agent) {
    victim = new String(new char[] {0x1a, (char) agent.length()}) + agent;
  }

  void heal() {
    victim = "";
  }

  @Override
  public HostPort to(HostPort coordinator) throws IOException {
    ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName(coordinator.host()));
    open.add(server);
    Daemons.of("relay", () -> accept(server, coordinator)).start();
    return new HostPort(coordinator.host(), server.getLocalPort());
  }

  private void accept(ServerSocket server, HostPort coordinator) {
    try {
      while (true) {
        Socket agent = server.accept();
        open.add(agent);
        Daemons.of("relay", () -> connect(agent, coordinator)).start();
      }
    } catch (IOException expected) {
      // The relay has been closed.
    }
  }

  private void connect(Socket agent, HostPort coordinator) {
    AtomicReference<String> beginning = new AtomicReference<>("");
    try (agent;
        Socket leader = new Socket(coordinator.host(), coordinator.port())) {
      Daemons.of("relay", () -> copy(leader, agent, beginning, false)).start();
      copy(agent, leader, beginning, true);
    } catch (IOException expected) {
      // The coordinator does not listen yet, and the agent tries again.
    }
  }

  /** A connection that has lost bytes stays silent for good, as its stream would be corrupt. */
  private void copy(Socket from, Socket to, AtomicReference<String> beginning, boolean ofAgent) {
    byte[] bytes = new byte[8192];
    boolean silent = false;
    try (to) {
      for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
        if (ofAgent && beginning.get().length() < 256) {
          beginning.set(beginning.get() + new String(bytes, 0, count, ISO_8859_1));
        }
        String cut = victim;
        if (silent && cut.isEmpty()) {
          return;
        }
        silent |= !cut.isEmpty() && beginning.get().contains(cut);
        if (!silent) {
          to.getOutputStream().write(bytes, 0, count);
        }
      }
    } catch (IOException expected) {
      // One side has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    for (Closeable each : open) {
      each.close();
    }
  }
}

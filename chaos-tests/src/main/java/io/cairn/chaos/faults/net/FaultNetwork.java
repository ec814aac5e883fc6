package io.cairn.chaos.faults.net;

import io.cairn.process.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A TCP proxy that injects network faults between the processes of this machine. It does not need
 * root. This class is thread-safe.
 *
 * <p>Each process listens at a private address. The other processes know it by a second address,
 * its <em>front</em>. The proxy listens at the front and forwards to the private address.
 *
 * <p>Each directed pair of processes has its own {@link Link}, so that a fault can affect a single
 * pair. To choose the link for a new connection, the proxy asks the kernel which process has
 * connected. It cannot tell the processes apart by giving each of them a different front, because
 * they all read the same address for a coordinator from the Raft log.
 *
 * <p>The proxy recognizes only the processes that were registered with {@code attach}. Faults
 * between attached processes never affect the connections of other processes, such as the test
 * itself.
 *
 * <p>The faults act on TCP streams, not on packets. The proxy forwards a stream in chunks, each of
 * which is the result of one read from a socket. A cut link holds its chunks back until it is
 * healed. A lost packet is simulated by delaying a chunk. A connection attempt through a cut link
 * waits, and is not refused.
 */
public final class FaultNetwork implements AutoCloseable {
  /** The name that stands for every process that is not attached. */
  public static final String OUTSIDE = "outside";

  /** A directed pair of processes. */
  public record Pair(String from, String to) {}

  private final long seed;
  private final SocketOwners owners = new SocketOwners();
  private final Map<String, Long> pids = new ConcurrentHashMap<>();
  private final Map<String, String> hosts = new ConcurrentHashMap<>();
  private final Map<Pair, Link> links = new ConcurrentHashMap<>();
  private final Map<Connection, Pair> connections = new ConcurrentHashMap<>();
  private final List<ServerSocket> fronts = new CopyOnWriteArrayList<>();

  /** Creates a network whose random choices, such as which data is lost, derive from the seed. */
  public FaultNetwork(long seed) {
    this.seed = seed;
  }

  /**
   * Listens at {@code front} and forwards to the process {@code to}, which listens at {@code
   * target}.
   */
  public void front(String to, HostPort front, HostPort target) throws IOException {
    ServerSocket listening = new ServerSocket();
    listening.bind(front.resolve());
    fronts.add(listening);
    Thread thread = new Thread(() -> accept(listening, to, target), "front-" + to + "-" + front);
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Identifies the named process by its process id. Call this again whenever the process restarts.
   */
  public void attach(String name, long pid) {
    pids.put(name, pid);
  }

  /**
   * Identifies the named process by its IP address. The address must not be a loopback address, and
   * no other process may use it.
   */
  public void attach(String name, String host) {
    hosts.put(host, name);
  }

  private void accept(ServerSocket listening, String to, HostPort target) {
    while (!listening.isClosed()) {
      try {
        Socket client = listening.accept();
        Thread thread = new Thread(() -> serve(listening, client, to, target), "connect-" + to);
        thread.setDaemon(true);
        thread.start();
      } catch (IOException closed) {
        if (!listening.isClosed()) {
          throw new UncheckedIOException(closed);
        }
      }
    }
  }

  private void serve(ServerSocket listening, Socket client, String to, HostPort target) {
    // A client that has already closed its socket cannot be identified. It counts as OUTSIDE, which
    // does no harm.
    String from;
    try {
      from = ownerOf(client);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Connection[] self = {null};
    Connection connection =
        new Connection(
            client, target, link(from, to), link(to, from), () -> connections.remove(self[0]));
    self[0] = connection;
    connections.put(connection, new Pair(from, to));
    if (listening.isClosed()) { // The network was closed while the client was being identified.
      connection.reset();
      return;
    }
    try {
      connection.run();
    } catch (InterruptedException closed) {
      connection.reset();
    }
  }

  private String ownerOf(Socket client) throws IOException {
    InetSocketAddress remote = (InetSocketAddress) client.getRemoteSocketAddress();
    if (remote == null) {
      return OUTSIDE;
    }
    String host = hosts.get(remote.getAddress().getHostAddress());
    if (host != null) {
      return host;
    }
    OptionalLong pid = owners.of(client, pids.values());
    for (Map.Entry<String, Long> process : pids.entrySet()) {
      if (pid.isPresent() && process.getValue() == pid.getAsLong()) {
        return process.getKey();
      }
    }
    return OUTSIDE;
  }

  /** Returns the link that carries data from one process to another. */
  public Link link(String from, String to) {
    return links.computeIfAbsent(new Pair(from, to), pair -> new Link(seed * 31 + pair.hashCode()));
  }

  /** Sets the state of the links for these pairs. */
  public void set(Set<Pair> pairs, LinkState state) {
    pairs.forEach(pair -> link(pair.from(), pair.to()).set(state));
  }

  /** Makes all links healthy. The data that they have held back is then delivered. */
  public void heal() {
    links.values().forEach(link -> link.set(LinkState.HEALTHY));
  }

  /** Resets every connection of these pairs on both sides, and returns how many there were. */
  public int reset(Set<Pair> pairs) {
    int count = 0;
    for (Map.Entry<Connection, Pair> connection : connections.entrySet()) {
      if (pairs.contains(connection.getValue())) {
        connection.getKey().reset();
        count++;
      }
    }
    return count;
  }

  /**
   * Returns how many chunks and connection attempts these links have held back, delayed, lost or
   * throttled so far.
   */
  public long affected(Set<Pair> pairs) {
    return pairs.stream().mapToLong(pair -> link(pair.from(), pair.to()).affected()).sum();
  }

  /** Returns how many connections the pair's first process has open to the second. */
  public long connections(Pair pair) {
    return connections.values().stream().filter(pair::equals).count();
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket front : fronts) {
      front.close();
    }
    heal();
    connections.keySet().forEach(Connection::reset);
  }
}

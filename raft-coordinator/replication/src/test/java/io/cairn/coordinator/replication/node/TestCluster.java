package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.EntryKey;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.process.FreePorts;
import io.cairn.process.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Real replicas of one JVM, on loopback. */
public final class TestCluster implements AutoCloseable {
  private static final int MAX_TRIES = 100;
  private static final Duration RETRY = Duration.ofMillis(100);

  private final Path root;
  private final Duration electionTimeout;
  private final List<ClusterMember> members = new ArrayList<>();
  private final Map<String, JraftReplicatedState> running = new LinkedHashMap<>();

  /** What the replicas reported as broken; empty in a test of a healthy cluster. */
  public final List<String> faults = new CopyOnWriteArrayList<>();

  /**
   * Makes members c1 to cN, none started. Several have an election timeout that a busy machine does
   * not reach by accident; one alone leads sooner.
   */
  public TestCluster(Path root, int size) throws IOException {
    this.root = root;
    this.electionTimeout = Duration.ofMillis(size == 1 ? 300 : 1_000);
    for (int i = 1; i <= size; i++) {
      members.add(
          new ClusterMember(
              "c" + i, loopback(freePort()), loopback(freePort()), loopback(freePort())));
    }
  }

  /** Waits until nobody listens there: Bolt gives a port up some time after it was shut down. */
  public static void awaitFree(int port) {
    Await.until("port " + port + " is free", () -> isFree(port));
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  /** A port that nobody else finds, and no client takes while its replica is down. */
  public static int freePort() throws IOException {
    return FreePorts.find(1).get(0);
  }

  public static HostPort loopback(int port) {
    return new HostPort("127.0.0.1", port);
  }

  public Membership membership(String id) {
    return new Membership(id, members);
  }

  public ReplicationSettings settings(String id, boolean bootstrap) {
    return new ReplicationSettings(
        membership(id),
        root.resolve(id),
        bootstrap,
        electionTimeout,
        Duration.ofMillis(100),
        Duration.ZERO);
  }

  /** A replica that is made, but not started. */
  public JraftReplicatedState make(String id, boolean bootstrap) {
    return new JraftReplicatedState(
        settings(id, bootstrap), (what, cause) -> faults.add(id + ": " + what));
  }

  public JraftReplicatedState start(String id) throws ReplicaStartException {
    return start(id, true);
  }

  public JraftReplicatedState start(String id, boolean bootstrap) throws ReplicaStartException {
    JraftReplicatedState replica = started(() -> make(id, bootstrap));
    running.put(id, replica);
    return replica;
  }

  /** Starts a replica with these rules, which may refuse the events of these entries. */
  JraftReplicatedState start(String id, Rules rules, Set<EntryKey> refusable, long appliedBefore)
      throws ReplicaStartException {
    JraftReplicatedState replica =
        started(
            () -> {
              var made =
                  new JraftReplicatedState(
                      settings(id, true),
                      membership(id).self().raft(),
                      Optional.empty(),
                      (what, cause) -> faults.add(id + ": " + what),
                      rules);
              made.mayRefuse(refusable, appliedBefore);
              return made;
            });
    running.put(id, replica);
    return replica;
  }

  /**
   * Makes and starts a replica; again while the one before it, in this very process, still has the
   * address: Bolt gives it up some time after it was shut down.
   */
  public static JraftReplicatedState started(Supplier<JraftReplicatedState> made)
      throws ReplicaStartException {
    for (int tries = 1; ; tries++) {
      JraftReplicatedState replica = made.get();
      try {
        replica.start();
        return replica;
      } catch (ReplicaStartException e) {
        if (e.reason() != ReplicaStartException.Reason.ADDRESS_IN_USE || tries == MAX_TRIES) {
          throw e;
        }
        LockSupport.parkNanos(RETRY.toNanos());
      }
    }
  }

  public void startAll() throws ReplicaStartException {
    for (ClusterMember member : members) {
      start(member.id());
    }
  }

  public JraftReplicatedState replica(String id) {
    return running.get(id);
  }

  public void stop(String id) {
    running.remove(id).close();
  }

  public List<String> ids() {
    return List.copyOf(running.keySet());
  }

  /** The id of the replica that is ready to lead, awaited. */
  public String awaitLeader() {
    AtomicReference<Optional<String>> found = new AtomicReference<>(Optional.empty());
    Await.until(
        "a leader is ready",
        () -> {
          found.set(leader());
          return found.get().isPresent();
        });
    return found.get().orElseThrow();
  }

  private Optional<String> leader() {
    return running.entrySet().stream()
        .filter(entry -> entry.getValue().leadership().isReady())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  @Override
  public void close() {
    running.values().forEach(JraftReplicatedState::close);
    running.clear();
  }
}

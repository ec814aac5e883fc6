package io.cairn.chaos.faults.servers;

import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import io.cairn.servers.PostgresServer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the external servers of a chaos run: a Kafka broker and a PostgreSQL server. It also holds
 * the proxy through which jobs reach them, and the {@link EventWriter} that writes the jobs' input
 * to Kafka. This class is thread-safe.
 */
public final class Servers implements Closeable {
  private final FaultNetwork network;
  private final FaultyKafka kafka;
  private final FaultyPostgres postgres;
  private final EventWriter events;
  private final Set<FaultyServer> faulty = ConcurrentHashMap.newKeySet();

  private Servers(FaultNetwork network, FaultyKafka kafka, FaultyPostgres postgres, long seed) {
    this.network = network;
    this.kafka = kafka;
    this.postgres = postgres;
    this.events = new EventWriter(kafka.direct().toString(), seed);
  }

  /** Returns why the servers cannot run on this machine, or empty if they can. */
  public static Optional<String> missing() {
    return PostgresServer.possible()
        ? Optional.empty()
        : Optional.of("the package postgresql is not installed");
  }

  /**
   * Starts both servers, but not the event writer.
   *
   * @param directory the directory for the servers' data. Other users get permission to enter it,
   *     because PostgreSQL runs under its own account.
   */
  public static Servers start(Path directory, long seed) throws Exception {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    FaultNetwork network = new FaultNetwork(seed);
    FaultyPostgres postgres = null;
    try {
      postgres = FaultyPostgres.start(directory, network);
      return new Servers(network, FaultyKafka.start(directory, network), postgres, seed);
    } catch (Exception | AssertionError e) {
      network.close();
      if (postgres != null) {
        postgres.close();
      }
      throw e;
    }
  }

  /** Returns the links in both directions between the jobs and a server. */
  public static Set<Pair> linksOf(FaultyServer server) {
    return Set.of(toward(server), new Pair(server.name(), FaultNetwork.OUTSIDE));
  }

  /** Returns the link from the jobs to a server. */
  public static Pair toward(FaultyServer server) {
    return new Pair(FaultNetwork.OUTSIDE, server.name());
  }

  /** Returns the proxy between jobs and the servers. */
  public FaultNetwork network() {
    return network;
  }

  public FaultyKafka kafka() {
    return kafka;
  }

  public FaultyPostgres postgres() {
    return postgres;
  }

  public List<FaultyServer> both() {
    return List.of(kafka, postgres);
  }

  public EventWriter events() {
    return events;
  }

  /**
   * Returns the mutable set of servers that have a fault now. The code that injects or heals a
   * fault updates this set.
   */
  public Set<FaultyServer> faulty() {
    return faulty;
  }

  @Override
  public void close() throws IOException {
    try (postgres;
        kafka;
        network) {
      events.close();
    }
  }
}

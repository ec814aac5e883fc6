package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.net.LinkState;
import io.cairn.chaos.faults.servers.EventWriter;
import io.cairn.chaos.faults.servers.FaultyServer;
import io.cairn.chaos.faults.servers.Servers;
import io.cairn.localcluster.Await;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/**
 * Injects a fault into Kafka or PostgreSQL. The job under test reads its input from Kafka and
 * writes the same results to both servers. It reaches them through a proxy.
 *
 * <p>A fault has taken effect only when the servers or the proxy show that the job has run into it.
 * No task may restart, because all of these faults are transient.
 */
record ServerFault(String name, Function<Servers, FaultyServer> victim, Kind kind)
    implements Nemesis {

  /**
   * How long a fault lasts. In this time, Cairn must raise an alarm about the missing results and
   * keep it raised.
   */
  private static final Duration LASTING = Duration.ofSeconds(42);

  private static final Duration REACHED_WITHIN = Duration.ofSeconds(90);

  /** A server has fallen behind the other server when it lacks five seconds' worth of results. */
  private static final long BEHIND_RESULTS = 5L * EventWriter.KEYS;

  /** The kinds of server fault. */
  enum Kind {
    DOWN,
    UNREACHABLE,
    READ_ONLY,
    THROTTLED,
    REFUSES_ONE
  }

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.STORE;
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.SERVERS);
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    Servers servers =
        cluster.servers().orElseThrow(() -> new InjectionFailed("there are no servers"));
    FaultyServer server = victim.apply(servers);
    if (kind == Kind.REFUSES_ONE) {
      cluster.openGates();
      return refuseOne(servers, server, random);
    }
    long affected = servers.network().affected(Servers.linksOf(server));
    servers.faulty().add(server);
    InjectedFault.Healing healing =
        () -> {
          set(servers, server, false);
          servers.faulty().remove(server);
        };
    try {
      set(servers, server, true);
      // Release any process that waits at a failpoint, so that it runs into the fault.
      cluster.openGates();
      return new InjectedFault(awaitReached(servers, server, affected), false, LASTING, healing);
    } catch (Exception e) {
      healing.run();
      throw e;
    }
  }

  private void set(Servers servers, FaultyServer server, boolean on) throws Exception {
    switch (kind) {
      case DOWN -> {
        if (on) {
          server.crash();
        } else {
          server.restart();
        }
      }
      case UNREACHABLE ->
          servers.network().set(Servers.linksOf(server), on ? LinkState.CUT : LinkState.HEALTHY);
      case READ_ONLY -> server.setReadOnly(on);
      case THROTTLED -> server.setThrottled(on);
      case REFUSES_ONE -> throw new IllegalStateException("a refusal cannot be switched on or off");
    }
  }

  /**
   * Waits until the job has run into the fault, and returns a description of the evidence. Usually
   * the evidence is that the faulty server has received fewer results than the other one. That does
   * not work when Kafka is down, because the job then has no input and neither server gets results.
   * In that case, and whenever a server is unreachable, the evidence comes from the proxy.
   */
  private String awaitReached(Servers servers, FaultyServer server, long affectedBefore)
      throws InjectionFailed {
    String who = server.name() + " at " + server.address();
    if (kind == Kind.UNREACHABLE) {
      await(
          () -> servers.network().affected(Servers.linksOf(server)) > affectedBefore,
          "the job sent nothing to " + who);
      return "the proxy holds the job's traffic with " + who;
    }
    if (kind == Kind.DOWN && server.equals(servers.kafka())) {
      await(
          () -> servers.network().connections(Servers.toward(server)) == 0, who + " still serves");
      return who + " was killed, and the job has lost its connections";
    }
    FaultyServer other = server.equals(servers.kafka()) ? servers.postgres() : servers.kafka();
    long lagBefore = Math.max(0, other.delivered() - server.delivered());
    await(
        () -> other.delivered() - server.delivered() >= lagBefore + BEHIND_RESULTS,
        who + " keeps up with " + other.name());
    return "%s has fallen %d results behind %s".formatted(who, BEHIND_RESULTS, other.name());
  }

  private static Fault refuseOne(Servers servers, FaultyServer server, Random random)
      throws InjectionFailed {
    String key = server.refusedPrefix() + "-" + Long.toHexString(random.nextLong());
    servers.events().add(key);
    await(
        () -> server.deadLetters().stream().anyMatch(letter -> letter.key().equals(key)),
        server.name() + " has no dead letter for " + key);
    return new InjectedFault(server.name() + " has a dead letter for " + key, false, () -> {});
  }

  private static void await(Await.Condition reached, String otherwise) throws InjectionFailed {
    try {
      Await.until(REACHED_WITHIN, reached, () -> otherwise);
    } catch (AssertionError e) {
      throw new InjectionFailed(String.valueOf(e.getMessage()));
    }
  }
}

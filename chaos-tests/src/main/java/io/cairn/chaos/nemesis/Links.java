package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import io.cairn.chaos.faults.net.LinkState;
import io.cairn.localcluster.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * The network links whose state a fault has changed, for example by cutting or delaying them. A
 * link is one direction of the traffic between two processes. This class counts how many chunks of
 * data and connection attempts the links have affected since the change. It is not thread-safe.
 */
final class Links {
  private static final Duration HIT_WITHIN = Duration.ofSeconds(60);

  private final FaultNetwork network;
  private final Set<Pair> pairs;
  private final Map<Pair, Long> before = new HashMap<>();

  private Links(FaultNetwork network, Set<Pair> pairs) {
    this.network = network;
    this.pairs = pairs;
    pairs.forEach(pair -> before.put(pair, network.affected(Set.of(pair))));
  }

  /** Returns the names of all coordinators and agents. */
  static List<String> allProcesses(Cluster cluster) {
    List<String> all = new ArrayList<>(cluster.coordinators());
    all.addAll(cluster.agents());
    return all;
  }

  /** Returns a random duration between {@code millis} and twice that. */
  static Duration drawn(int millis, Random random) {
    return Duration.ofMillis(millis + random.nextInt(millis));
  }

  /** Sets the state of these links and starts counting. */
  static Links set(FaultNetwork network, Set<Pair> pairs, LinkState state) {
    Links links = new Links(network, pairs);
    network.set(pairs, state);
    return links;
  }

  /**
   * Returns how many chunks and connection attempts the links have held back, delayed, lost or
   * throttled since the change.
   */
  long affected() {
    return pairs.stream().mapToLong(this::affected).sum();
  }

  private long affected(Pair pair) {
    return network.affected(Set.of(pair)) - before.getOrDefault(pair, 0L);
  }

  /**
   * Waits until each link in {@code busy} has affected some traffic, and {@link #affected()} has
   * reached {@code atLeast}.
   *
   * @throws InjectionFailed if that does not happen within a minute
   */
  void awaitAffected(Set<Pair> busy, long atLeast) throws InjectionFailed {
    try {
      Await.until(
          HIT_WITHIN,
          () -> affected() >= atLeast && busy.stream().allMatch(pair -> affected(pair) > 0),
          () -> affected() + " of " + atLeast + " chunks affected");
    } catch (AssertionError e) {
      List<Pair> idle = busy.stream().filter(pair -> affected(pair) == 0).toList();
      throw new InjectionFailed(e.getMessage() + "; nothing was sent in " + idle);
    }
  }
}

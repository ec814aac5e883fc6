package io.cairn.chaos.nemesis;

import io.cairn.chaos.Await;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import io.cairn.chaos.faults.net.LinkState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** What faults of the network have in common. Of one thread. */
final class Links {
  private static final Duration HIT_WITHIN = Duration.ofSeconds(60);

  private final FaultNetwork network;
  private final Set<Pair> pairs;
  private final Map<Pair, Long> before = new HashMap<>();

  private Links(FaultNetwork network, Set<Pair> pairs) {
    this.network = network;
    this.pairs = pairs;
    pairs.forEach(pair -> before.put(pair, network.harmed(Set.of(pair))));
  }

  /** Coordinators and agents. */
  static List<String> everybody(Scene scene) {
    List<String> all = new ArrayList<>(scene.coordinators());
    all.addAll(scene.agents());
    return all;
  }

  /** From so many milliseconds up to twice as many. */
  static Duration drawn(int millis, Random random) {
    return Duration.ofMillis(millis + random.nextInt(millis));
  }

  /** From now on this holds for these directions. */
  static Links set(FaultNetwork network, Set<Pair> pairs, LinkState state) {
    Links links = new Links(network, pairs);
    network.set(pairs, state);
    return links;
  }

  /** How many pieces of data, and connections, were held, delayed, lost or slowed since. */
  long harmed() {
    return pairs.stream().mapToLong(this::harmed).sum();
  }

  private long harmed(Pair pair) {
    return network.harmed(Set.of(pair)) - before.getOrDefault(pair, 0L);
  }

  /**
   * Returns when each of these directions has harmed something, and all together so much.
   *
   * @throws NotHit when they do not within a minute
   */
  void awaitHarmed(Set<Pair> busy, long atLeast) throws NotHit {
    try {
      Await.until(
          HIT_WITHIN,
          () -> harmed() >= atLeast && busy.stream().allMatch(pair -> harmed(pair) > 0),
          () -> harmed() + " of " + atLeast + " harmed");
    } catch (AssertionError e) {
      List<Pair> idle = busy.stream().filter(pair -> harmed(pair) == 0).toList();
      throw new NotHit(e.getMessage() + "; nothing was sent in " + idle);
    }
  }
}

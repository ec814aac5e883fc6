package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import io.cairn.chaos.faults.net.LinkState;
import io.cairn.chaos.faults.net.Partition;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Every link between processes is bad for a while, in both directions. */
enum BadLinks implements NetworkNemesis {
  /**
   * Packets are lost. One of twenty at most: a heartbeat that is lost four times in a row comes
   * after three seconds, when the lease of its agent has ended.
   */
  LOSS {
    @Override
    LinkState drawn(Random random) {
      return LinkState.lossy(1 + random.nextInt(5));
    }
  },

  /**
   * Everything is late. Two round trips elect a leader, and must take less than the 300 ms after
   * which the next one stands: at 80 ms each way nobody is elected.
   */
  DELAY {
    @Override
    LinkState drawn(Random random) {
      return LinkState.late(Duration.ofMillis(20 + random.nextInt(30)));
    }
  },

  /** Each connection carries less than a megabyte in a second. */
  BANDWIDTH {
    @Override
    LinkState drawn(Random random) {
      return LinkState.narrow((200 + random.nextInt(600)) * 1_000L);
    }
  };

  private static final int LEAST_HARMED = 50;
  private static final int LEAST_MILLIS = 3_000;

  abstract LinkState drawn(Random random);

  @Override
  public Blast blast() {
    return Blast.COORDINATORS;
  }

  @Override
  public Wound strike(Scene scene, FaultNetwork network, Random random) throws Exception {
    LinkState state = drawn(random);
    Duration lasting = Links.drawn(LEAST_MILLIS, random);
    Set<Pair> everywhere = Partition.between(Links.everybody(scene));
    Set<Pair> busy = this == LOSS ? Set.of() : heartbeats(scene);
    Links links = Links.set(network, everywhere, state);
    try {
      links.awaitHarmed(busy, LEAST_HARMED);
      String evidence =
          "every link %s; %d pieces harmed so far".formatted(words(state), links.harmed());
      return new SeenWound(evidence, true, lasting, network::heal);
    } catch (Exception | AssertionError e) {
      network.heal();
      throw e;
    }
  }

  private static Set<Pair> heartbeats(Scene scene) {
    String leader = scene.leader();
    Set<Pair> pairs = new HashSet<>();
    for (String each : List.copyOf(scene.coordinators())) {
      if (!each.equals(leader)) {
        pairs.add(new Pair(leader, each));
      }
    }
    return pairs;
  }

  private static String words(LinkState state) {
    if (state.loss() > 0) {
      return "loses %.0f %%".formatted(state.loss() * 100);
    }
    return state.bytesPerSecond() > 0
        ? "carries %d kB/s".formatted(state.bytesPerSecond() / 1_000)
        : "is late by %d ms".formatted(state.delay().toMillis());
  }
}

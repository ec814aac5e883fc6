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

/** Faults that degrade all links between the processes, in both directions, for a few seconds. */
enum BadLinks implements NetworkNemesis {
  /**
   * Loses up to 5 % of the packets. More loss could make an agent's lease expire, because a
   * heartbeat that is lost four times in a row arrives three seconds late.
   */
  LOSS {
    @Override
    LinkState drawn(Random random) {
      return LinkState.lossy(1 + random.nextInt(5));
    }
  },

  /**
   * Delays all data by 20 to 50 ms. The delay is kept this short because an election needs two
   * round trips, which must finish within the election timeout of 300 ms. With a delay of 80 ms in
   * each direction, no leader could be elected.
   */
  DELAY {
    @Override
    LinkState drawn(Random random) {
      return LinkState.late(Duration.ofMillis(20 + random.nextInt(30)));
    }
  },

  /** Limits each connection to between 200 and 800 kB per second. */
  BANDWIDTH {
    @Override
    LinkState drawn(Random random) {
      return LinkState.narrow((200 + random.nextInt(600)) * 1_000L);
    }
  };

  private static final int LEAST_AFFECTED = 50;
  private static final int LEAST_MILLIS = 3_000;

  abstract LinkState drawn(Random random);

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.COORDINATORS;
  }

  @Override
  public Fault inject(Cluster cluster, FaultNetwork network, Random random) throws Exception {
    LinkState state = drawn(random);
    Duration minDuration = Links.drawn(LEAST_MILLIS, random);
    Set<Pair> everywhere = Partition.between(Links.allProcesses(cluster));
    Set<Pair> busy = this == LOSS ? Set.of() : heartbeats(cluster);
    Links links = Links.set(network, everywhere, state);
    try {
      links.awaitAffected(busy, LEAST_AFFECTED);
      String evidence =
          "every link %s; %d chunks affected so far".formatted(describe(state), links.affected());
      return new InjectedFault(evidence, true, minDuration, network::heal);
    } catch (Exception | AssertionError e) {
      network.heal();
      throw e;
    }
  }

  private static Set<Pair> heartbeats(Cluster cluster) {
    String leader = cluster.leader();
    Set<Pair> pairs = new HashSet<>();
    for (String each : List.copyOf(cluster.coordinators())) {
      if (!each.equals(leader)) {
        pairs.add(new Pair(leader, each));
      }
    }
    return pairs;
  }

  private static String describe(LinkState state) {
    if (state.loss() > 0) {
      return "loses %.0f %%".formatted(state.loss() * 100);
    }
    return state.bytesPerSecond() > 0
        ? "carries %d kB/s".formatted(state.bytesPerSecond() / 1_000)
        : "adds a delay of %d ms".formatted(state.delay().toMillis());
  }
}

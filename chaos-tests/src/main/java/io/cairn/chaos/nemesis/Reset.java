package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import io.cairn.chaos.faults.net.Partition;
import io.cairn.localcluster.Await;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Sends a TCP reset (RST) on every connection of the leader, up to four times in a row. */
record Reset(String name) implements NetworkNemesis {
  private static final Duration CONNECTED_WITHIN = Duration.ofSeconds(60);
  private static final int MOST_TIMES = 4;

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.COORDINATORS;
  }

  @Override
  public Fault inject(Cluster cluster, FaultNetwork network, Random random) throws Exception {
    String leader = cluster.leader();
    Set<Pair> its = Partition.isolate(leader, Links.allProcesses(cluster));
    Set<Pair> raft =
        its.stream()
            .filter(pair -> cluster.coordinators().containsAll(Set.of(pair.from(), pair.to())))
            .collect(Collectors.toSet());
    int times = 1 + random.nextInt(MOST_TIMES);
    int reset = 0;
    for (int i = 0; i < times; i++) {
      try {
        Await.until(
            CONNECTED_WITHIN,
            () -> raft.stream().mapToLong(network::connections).sum() >= 2,
            () -> "connections of " + leader + " with other coordinators");
      } catch (AssertionError e) {
        throw new InjectionFailed(String.valueOf(e.getMessage()));
      }
      reset += network.reset(its);
    }
    return new InjectedFault(
        "%d connections of the leader %s were reset in %d bursts".formatted(reset, leader, times),
        true,
        () -> {});
  }
}

package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.net.FaultNetwork;
import java.util.Random;
import java.util.Set;

/** A nemesis that injects faults into the links between processes. */
interface NetworkNemesis extends Nemesis {
  @Override
  default Set<Need> needs() {
    return Set.of(Need.NETWORK);
  }

  @Override
  default Fault inject(Cluster cluster, Random random) throws Exception {
    FaultNetwork network =
        cluster
            .network()
            .orElseThrow(() -> new InjectionFailed("the cluster has no proxy for network faults"));
    return inject(cluster, network, random);
  }

  /** Injects the fault into the cluster's network. */
  Fault inject(Cluster cluster, FaultNetwork network, Random random) throws Exception;
}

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
  default Wound strike(Scene scene, Random random) throws Exception {
    FaultNetwork network =
        scene.network().orElseThrow(() -> new NotHit("the processes share a whole network"));
    return strike(scene, network, random);
  }

  /** Injects the fault into the cluster's network. */
  Wound strike(Scene scene, FaultNetwork network, Random random) throws Exception;
}

package io.cairn.chaos.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Kills processes with SIGKILL. Healing restarts them with their existing data. */
record Kill(String name, Victims victims) implements Nemesis {
  @Override
  public BlastRadius blastRadius() {
    return victims.blastRadius();
  }

  @Override
  public Set<Need> needs() {
    return victims.blastRadius() == BlastRadius.STORE ? Set.of(Need.HDFS) : Set.of();
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    List<String> chosen = victims.choose(cluster, random);
    List<String> seen = new ArrayList<>();
    for (String victim : chosen) {
      long pid = cluster.pid(victim);
      if (!Processes.exists(pid)) {
        throw new InjectionFailed(victim + " was dead before it was killed");
      }
      cluster.kill(victim);
      if (Processes.exists(pid)) {
        throw new InjectionFailed(victim + ", process " + pid + ", still exists after SIGKILL");
      }
      seen.add(victim + " (process " + pid + ")");
    }
    return new InjectedFault(
        "gone after SIGKILL: " + String.join(", ", seen),
        victims.keepsClusterAvailable(cluster, chosen),
        () -> {
          for (String victim : chosen) {
            cluster.start(victim);
          }
        });
  }
}

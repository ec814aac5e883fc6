package io.cairn.chaos.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Kills processes with SIGKILL. Healing restarts them with their existing data. */
record Kill(String name, Victims victims) implements Nemesis {
  @Override
  public Blast blast() {
    return victims.blast();
  }

  @Override
  public Set<Need> needs() {
    return victims.blast() == Blast.STORE ? Set.of(Need.HDFS) : Set.of();
  }

  @Override
  public Wound strike(Scene scene, Random random) throws Exception {
    List<String> chosen = victims.choose(scene, random);
    List<String> seen = new ArrayList<>();
    for (String victim : chosen) {
      long pid = scene.pid(victim);
      if (!Processes.exists(pid)) {
        throw new NotHit(victim + " was dead before it was killed");
      }
      scene.kill(victim);
      if (Processes.exists(pid)) {
        throw new NotHit(victim + ", process " + pid + ", is there after SIGKILL");
      }
      seen.add(victim + " (process " + pid + ")");
    }
    return new SeenWound(
        "gone after SIGKILL: " + String.join(", ", seen),
        victims.spares(scene, chosen),
        () -> {
          for (String victim : chosen) {
            scene.start(victim);
          }
        });
  }
}

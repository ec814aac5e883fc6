package io.cairn.chaos.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The fault that the manual shows. It is found as one in somebody else's jar is. */
public final class PauseFollower implements Nemesis {
  @Override
  public String name() {
    return "pause-follower";
  }

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.COORDINATORS;
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    List<String> followers = new ArrayList<>(cluster.coordinators());
    followers.remove(cluster.leader());
    String victim = followers.get(random.nextInt(followers.size()));
    cluster.pause(victim);
    return new InjectedFault(victim + " stands still", true, () -> cluster.resume(victim));
  }
}

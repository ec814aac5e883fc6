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
  public Blast blast() {
    return Blast.COORDINATORS;
  }

  @Override
  public Wound strike(Scene scene, Random random) throws Exception {
    List<String> followers = new ArrayList<>(scene.coordinators());
    followers.remove(scene.leader());
    String victim = followers.get(random.nextInt(followers.size()));
    scene.pause(victim);
    return new SeenWound(victim + " stands still", true, () -> scene.resume(victim));
  }
}

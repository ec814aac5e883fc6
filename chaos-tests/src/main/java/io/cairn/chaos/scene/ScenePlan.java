package io.cairn.chaos.scene;

import io.cairn.chaos.nemesis.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a scene shall be. Immutable.
 *
 * @param coordinators how many at the beginning
 * @param agents how many
 * @param inContainers whether processes are in containers, else on the loopback address
 * @param onHdfs whether the store is HDFS, else a directory
 * @param needs what the faults that will strike need
 * @param seed from which a network that fails draws
 */
public record ScenePlan(
    int coordinators,
    int agents,
    boolean inContainers,
    boolean onHdfs,
    Set<Need> needs,
    long seed) {
  public ScenePlan {
    needs = Set.copyOf(needs);
  }

  /** The names of the coordinators that found the cluster. */
  List<String> coordinatorNames() {
    return names("c", coordinators);
  }

  /** The names of the agents. */
  List<String> agentNames() {
    return names("a", agents);
  }

  private static List<String> names(String letter, int count) {
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      names.add(letter + i);
    }
    return names;
  }
}

package io.cairn.chaos.cluster;

import io.cairn.chaos.nemesis.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Describes the cluster that a chaos run starts. This record is immutable.
 *
 * @param coordinators the initial number of coordinators
 * @param agents the number of agents
 * @param inContainers true if the processes run in containers, false if they run directly on this
 *     machine
 * @param store the kind of blob store
 * @param needs the optional features that the run needs
 * @param seed the seed for random choices. It is used by the proxy that injects network faults, and
 *     by the writer that sends test events to Kafka.
 */
public record ChaosClusterPlan(
    int coordinators,
    int agents,
    boolean inContainers,
    StoreKind store,
    Set<Need> needs,
    long seed) {
  public ChaosClusterPlan {
    needs = Set.copyOf(needs);
  }

  /** Returns the names of the initial coordinators. */
  List<String> coordinatorNames() {
    return names("c", coordinators);
  }

  /** Returns the names of the agents. */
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

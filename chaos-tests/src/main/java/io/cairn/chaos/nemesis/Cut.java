package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import java.util.List;
import java.util.Set;

/**
 * A network partition and the effects that it must have. This record is immutable.
 *
 * @param description a description of which processes are separated
 * @param pairs the links to cut, as directed pairs of processes
 * @param busy those cut links that always have traffic. Each of them must be seen to block some
 *     data, which proves that the partition has taken effect.
 * @param serving the coordinators that must elect a leader and answer reads; empty if none can
 * @param cutOff the coordinators that must stop answering reads
 * @param lost the agents that the leader must declare lost
 */
record Cut(
    String description,
    Set<Pair> pairs,
    Set<Pair> busy,
    List<String> serving,
    List<String> cutOff,
    List<String> lost) {
  Cut {
    pairs = Set.copyOf(pairs);
    busy = Set.copyOf(busy);
    serving = List.copyOf(serving);
    cutOff = List.copyOf(cutOff);
    lost = List.copyOf(lost);
    if (!pairs.containsAll(busy)) {
      throw new IllegalArgumentException(busy + " are not all among " + pairs);
    }
  }
}

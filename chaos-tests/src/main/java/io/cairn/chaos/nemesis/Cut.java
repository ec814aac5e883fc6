package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import java.util.List;
import java.util.Set;

/**
 * Directions of a network that carry nothing, and what must come of it. Immutable.
 *
 * @param words whom it cuts off from whom
 * @param pairs the directions
 * @param busy those of them that carry something all the time, so that each must have held some
 * @param serving coordinators that must find a leader among them and answer reads; empty: none does
 * @param cutOff coordinators that must answer no read any more
 * @param lost agents that must come to count as lost
 */
record Cut(
    String words,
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

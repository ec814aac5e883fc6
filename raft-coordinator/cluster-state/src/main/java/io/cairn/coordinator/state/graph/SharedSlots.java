package io.cairn.coordinator.state.graph;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the tasks of the operators in a slot group to the slots that they share. A group has as
 * many slots as its widest operator has tasks, and a slot has at most one task of each operator.
 * Narrower operators take turns, so that their tasks do not all meet in the first slots. Tasks that
 * a forward edge connects get the same slot.
 */
final class SharedSlots {
  private SharedSlots() {}

  /** Sets, for each task that shares a slot with earlier tasks, the last of those tasks. */
  static void link(JobGraph graph, int[] previous) {
    Map<Integer, Integer> widths = new HashMap<>();
    graph.operators().forEach(one -> widths.merge(one.slotGroup(), one.parallelism(), Math::max));
    Map<Integer, Integer> turns = new HashMap<>();
    Map<Map.Entry<Integer, String>, Integer> offsets = new HashMap<>();
    Map<Map.Entry<Integer, Integer>, Integer> lastInSlot = new HashMap<>();
    int first = 0;
    for (OperatorNode operator : graph.operators()) {
      int group = operator.slotGroup();
      if (group > 0) {
        int width = widths.getOrDefault(group, 1);
        Integer offset = offsetOfSender(graph, operator, offsets);
        if (offset == null && operator.parallelism() == width) {
          offset = 0;
        } else if (offset == null) {
          offset = turns.getOrDefault(group, 0);
          turns.put(group, (offset + operator.parallelism()) % width);
        }
        offsets.put(Map.entry(group, operator.id()), offset);
        for (int i = 0; i < operator.parallelism(); i++) {
          Integer last = lastInSlot.put(Map.entry(group, (offset + i) % width), first + i);
          previous[first + i] = last == null ? OperatorChains.NONE : last;
        }
      }
      first += operator.parallelism();
    }
  }

  private static @Nullable Integer offsetOfSender(
      JobGraph graph, OperatorNode operator, Map<Map.Entry<Integer, String>, Integer> offsets) {
    for (Edge edge : graph.edges()) {
      if (edge.partitioning() == Edge.Partitioning.FORWARD && edge.to().equals(operator.id())) {
        return offsets.get(Map.entry(operator.slotGroup(), edge.from()));
      }
    }
    return null;
  }
}

package io.cairn.coordinator.checker;

import java.util.BitSet;

/** Edges between numbered worlds. An instance belongs to one thread. */
final class Edges {
  private final IntList sources = new IntList();
  private final IntList targets = new IntList();

  void add(int from, int to) {
    sources.add(from);
    targets.add(to);
  }

  /**
   * Marks every world from which these edges lead to a marked one. Nearly all edges lead to a later
   * world, so few passes from the last edge to the first suffice.
   */
  static void markSources(BitSet marked, Edges... all) {
    int before;
    do {
      before = marked.cardinality();
      for (Edges edges : all) {
        for (int i = edges.sources.size() - 1; i >= 0; i--) {
          if (marked.get(edges.targets.get(i))) {
            marked.set(edges.sources.get(i));
          }
        }
      }
    } while (marked.cardinality() > before);
  }
}

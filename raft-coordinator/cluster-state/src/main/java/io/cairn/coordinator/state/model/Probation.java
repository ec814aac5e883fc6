package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.value.Field;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The work that the new version of an {@link Upgrade} has done before its first checkpoint.
 *
 * @param inputElapsedMillis when input was first known to have reached an operator, or 0
 * @param tried the sources that have emitted a record, and the other operators that have read one
 */
public record Probation(@Field(1) long inputElapsedMillis, @Field(2) SortedSet<String> tried) {
  /** The value of a version that has seen no record. */
  public static final Probation UNTRIED = new Probation(0, new TreeSet<>());

  /** Copies the set. */
  public Probation {
    tried = Collections.unmodifiableSortedSet(new TreeSet<>(tried));
  }

  /** Returns whether input has reached the new version. */
  public boolean hadInput() {
    return inputElapsedMillis > 0;
  }

  /** Returns a copy in which these operators of the graph have seen a record too. */
  public Probation plus(Collection<String> operators, JobGraph graph, long elapsedMillis) {
    TreeSet<String> all = new TreeSet<>(tried);
    operators.stream().filter(id -> graph.operator(id) != null).forEach(all::add);
    boolean first = !hadInput() && hasInputPassed(all, graph);
    return new Probation(first ? Math.max(1, elapsedMillis) : inputElapsedMillis, all);
  }

  /**
   * A record counts as input once it has left a source and has reached the next operator. A record
   * that a filter has dropped tries no operator, and the output of a timer is not input.
   */
  private static boolean hasInputPassed(Set<String> tried, JobGraph graph) {
    for (Edge edge : graph.edges()) {
      if (tried.contains(edge.from())
          && tried.contains(edge.to())
          && graph.isSource(graph.firstTask(edge.from()))) {
        return true;
      }
    }
    return graph.edges().isEmpty() && !tried.isEmpty();
  }

  void addTo(Hash64 hash) {
    if (!equals(UNTRIED)) {
      tried.forEach(hash.add("tried").add(inputElapsedMillis)::add);
    }
  }
}

package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.value.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Identifies a task independently of its number, which changes when the job is rescaled. Two tasks
 * with equal keys own the same key groups.
 *
 * @param parallelism the parallelism of the task's operator
 */
public record TaskKey(
    @Field(1) String operator, @Field(2) int instance, @Field(3) int parallelism) {
  /** Returns the keys of all tasks of a graph, in task order. */
  public static List<TaskKey> allOf(JobGraph graph) {
    List<TaskKey> keys = new ArrayList<>();
    for (OperatorNode operator : graph.operators()) {
      for (int instance = 0; instance < operator.parallelism(); instance++) {
        keys.add(new TaskKey(operator.id(), instance, operator.parallelism()));
      }
    }
    return keys;
  }

  /** Returns this task's number in a graph, or -1 if the graph has no such task. */
  public int numberIn(JobGraph graph) {
    OperatorNode node = graph.operator(operator);
    return node == null
            || node.parallelism() != parallelism
            || instance < 0
            || instance >= parallelism
        ? -1
        : graph.firstTask(operator) + instance;
  }

  /**
   * Returns the tasks of an older graph whose keyed state this task needs. Those are the tasks of
   * the same operator that owned any of this task's key groups.
   */
  public List<TaskKey> builtFrom(JobGraph older) {
    OperatorNode node = older.operator(operator);
    if (node == null) {
      return List.of();
    }
    int then = node.parallelism();
    if (then == parallelism) {
      return List.of(this);
    }
    long groups = older.keyGroups();
    int first = 0;
    int last = then - 1;
    // An operator with more tasks than key groups has no keys, and each task owns all key groups.
    if (then <= groups && parallelism <= groups) {
      long firstGroup = (instance * groups + parallelism - 1) / parallelism;
      long lastGroup = ((instance + 1) * groups + parallelism - 1) / parallelism - 1;
      first = (int) (firstGroup * then / groups);
      last = (int) (lastGroup * then / groups);
    }
    return IntStream.rangeClosed(first, last)
        .mapToObj(old -> new TaskKey(operator, old, then))
        .toList();
  }

  /** Returns the task's name, as {@code operator/instance}. */
  @Override
  public String toString() {
    return operator + "/" + instance;
  }
}

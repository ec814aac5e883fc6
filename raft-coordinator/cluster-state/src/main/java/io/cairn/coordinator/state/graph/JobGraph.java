package io.cairn.coordinator.state.graph;

import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.state.value.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The operators and edges of a job. Tasks are numbered from 0 without gaps: first come all tasks of
 * the first operator in the list, then those of the second, and so on. The constructor checks
 * everything that can be checked without the job's code; see {@link GraphRules}. This class is
 * immutable.
 *
 * @param operators at most {@link #MAX_OPERATORS} operators, including at least one source
 * @param edges the edges, which must not form a cycle
 * @param keyGroups the number of key groups, from 1 to 32,768
 */
public record JobGraph(
    @Field(1) List<OperatorNode> operators, @Field(2) List<Edge> edges, @Field(3) int keyGroups) {
  /**
   * The maximum number of operators in a graph. The limit is low because look-ups scan the list.
   */
  public static final int MAX_OPERATORS = 256;

  /**
   * The maximum number of tasks in a job. The list that assigns that many tasks to worker processes
   * still fits into one log entry of 1 MiB.
   */
  public static final int MAX_TASKS = TaskRows.MAX_TASKS;

  /** Checks the graph. */
  public JobGraph {
    operators = List.copyOf(operators);
    edges = List.copyOf(edges);
    GraphRules.check(operators, edges, keyGroups);
  }

  /** Returns the number of tasks. */
  public int taskCount() {
    int count = 0;
    for (OperatorNode operator : operators) {
      count += operator.parallelism();
    }
    return count;
  }

  /** Returns the parallelism of each operator, in list order. */
  public List<Integer> parallelism() {
    return operators.stream().map(OperatorNode::parallelism).toList();
  }

  /**
   * Returns the same graph with another parallelism.
   *
   * @param wanted the parallelism of each operator, in list order
   * @throws IllegalArgumentException if the resulting graph is not valid
   */
  public JobGraph withParallelism(List<Integer> wanted) {
    if (wanted.size() != operators.size()) {
      throw new IllegalArgumentException(
          operators.size() + " operators, but " + wanted.size() + " parallelisms");
    }
    List<OperatorNode> scaled = new ArrayList<>();
    for (int i = 0; i < wanted.size(); i++) {
      scaled.add(operators.get(i).withParallelism(wanted.get(i)));
    }
    return new JobGraph(scaled, edges, keyGroups);
  }

  /**
   * Returns the operators whose parallelism a rescale must keep. These are the operators marked as
   * fixed, and all operators that are connected to them by forward edges.
   */
  public Set<String> fixedOperators() {
    return inStepWith(
        operators.stream().filter(OperatorNode::fixed).map(OperatorNode::id).toList());
  }

  /**
   * Returns these operators and all operators that are connected to them by forward edges.
   * Operators that are connected in this way always have the same parallelism.
   */
  public Set<String> inStepWith(List<String> ids) {
    Set<String> found = new HashSet<>(ids);
    for (int before = 0; before < found.size(); ) {
      before = found.size();
      for (Edge edge : edges) {
        if (edge.partitioning() == Edge.Partitioning.FORWARD
            && (found.contains(edge.from()) || found.contains(edge.to()))) {
          found.addAll(List.of(edge.from(), edge.to()));
        }
      }
    }
    return found;
  }

  /** Returns whether the tasks find their state in a checkpoint of other code themselves. */
  public boolean assignsState() {
    return operators.get(0).assignsState();
  }

  /**
   * Returns whether only savepoints hold the job's state, so that each attempt begins again without
   * it. That is so for a Flink job without checkpoints whose restore might not be exact.
   */
  public boolean beginsAgain() {
    return operators.get(0).beginsAgain();
  }

  /** Returns the same graph without the mark {@link #beginsAgain}. */
  public JobGraph keepingState() {
    return beginsAgain()
        ? new JobGraph(
            operators.stream().map(each -> each.withBeginsAgain(false)).toList(), edges, keyGroups)
        : this;
  }

  /** Returns whether task 0 keeps running while the failover regions that it sends to restart. */
  public boolean hasOutlivingTask() {
    OperatorNode first = operators.get(0);
    return first.outlivesOthers() && first.parallelism() == 1;
  }

  /** Returns whether the graph has a task with this number. */
  public boolean hasTask(int task) {
    return task >= 0 && task < taskCount();
  }

  /** Returns the operator with this id, or null if there is none. */
  public @Nullable OperatorNode operator(String id) {
    for (OperatorNode operator : operators) {
      if (operator.id().equals(id)) {
        return operator;
      }
    }
    return null;
  }

  /** Returns the operator of a task. */
  public OperatorNode operatorOf(int task) {
    int first = 0;
    for (OperatorNode operator : operators) {
      if (task >= first && task < first + operator.parallelism()) {
        return operator;
      }
      first += operator.parallelism();
    }
    throw new IndexOutOfBoundsException("task " + task + " of " + first);
  }

  /** Returns the task's position among the tasks of its operator, counted from 0. */
  public int instanceOf(int task) {
    return task - firstTask(operatorOf(task).id());
  }

  /** Returns the name under which users see a task: {@code operator/instance}. */
  public String taskName(int task) {
    return operatorOf(task).id() + "/" + instanceOf(task);
  }

  /** Returns the number of the operator's first task. */
  public int firstTask(String operatorId) {
    int first = 0;
    for (OperatorNode operator : operators) {
      if (operator.id().equals(operatorId)) {
        return first;
      }
      first += operator.parallelism();
    }
    throw new IllegalArgumentException("no operator " + operatorId);
  }

  /** Returns whether the task belongs to a source. */
  public boolean isSource(int task) {
    return operatorOf(task).kind() == OperatorNode.Kind.SOURCE;
  }

  /** Returns whether the task belongs to a sink. */
  public boolean isSink(int task) {
    return operatorOf(task).kind() == OperatorNode.Kind.SINK;
  }

  /** Returns the numbers of all source tasks, ascending. */
  public int[] sources() {
    return tasksOf(OperatorNode.Kind.SOURCE);
  }

  /** Returns the numbers of all sink tasks, ascending. */
  public int[] sinks() {
    return tasksOf(OperatorNode.Kind.SINK);
  }

  /** Returns the number of tasks whose operator is of this kind. */
  public int countOf(OperatorNode.Kind kind) {
    int count = 0;
    for (OperatorNode operator : operators) {
      count += operator.kind() == kind ? operator.parallelism() : 0;
    }
    return count;
  }

  private int[] tasksOf(OperatorNode.Kind kind) {
    return IntStream.range(0, taskCount())
        .filter(task -> operatorOf(task).kind() == kind)
        .toArray();
  }
}

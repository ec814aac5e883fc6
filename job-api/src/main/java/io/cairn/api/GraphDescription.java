package io.cairn.api;

import java.util.List;

/**
 * The graph of a job as plain data. It is the same each time that the job is defined with equal
 * arguments.
 *
 * <p>Tasks are numbered from 0 without gaps: first all tasks of the first operator, then those of
 * the second, and so on.
 *
 * @param operators the operators, in the order in which they were defined
 * @param edges the edges, in the order in which they were defined
 * @param keyGroups the number of key groups of each keyed operator
 */
@Internal
public record GraphDescription(
    List<OperatorDescription> operators, List<EdgeDescription> edges, int keyGroups) {

  public GraphDescription {
    operators = List.copyOf(operators);
    edges = List.copyOf(edges);
  }

  /** Returns the number of tasks in the job. */
  public int tasks() {
    return operators.stream().mapToInt(OperatorDescription::parallelism).sum();
  }

  /** Returns the number of the first task of the operator with this index. */
  public int firstTask(int operator) {
    return operators.subList(0, operator).stream().mapToInt(OperatorDescription::parallelism).sum();
  }

  /** Returns the index in {@link #operators} of the operator that a task belongs to. */
  public int operatorOf(int task) {
    int first = 0;
    for (int i = 0; i < operators.size(); i++) {
      first += operators.get(i).parallelism();
      if (task >= 0 && task < first) {
        return i;
      }
    }
    throw new IllegalArgumentException(
        "task " + task + " is out of range; the task count is " + first);
  }

  /** Returns the index of a task among the tasks of its operator. */
  public int instanceOf(int task) {
    return task - firstTask(operatorOf(task));
  }

  /** Returns the index in {@link #operators} of the operator with this id. */
  public int indexOf(String operatorId) {
    for (int i = 0; i < operators.size(); i++) {
      if (operators.get(i).id().equals(operatorId)) {
        return i;
      }
    }
    throw new IllegalArgumentException("no operator '" + operatorId + "'");
  }
}

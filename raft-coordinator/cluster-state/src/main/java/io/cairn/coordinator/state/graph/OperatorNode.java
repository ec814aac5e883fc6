package io.cairn.coordinator.state.graph;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.regex.Pattern;

/**
 * One operator of a job's graph.
 *
 * @param id an id that stays the same across submissions; it matches {@code
 *     [a-z0-9][a-z0-9_-]{0,63}}
 * @param kind whether it is a source, a transformation or a sink
 * @param parallelism the number of its tasks, at least 1
 * @param fixed whether a rescale must keep its parallelism
 * @param maxParallelism the highest parallelism at which its code can run, or 0 for no limit
 * @param slotGroup a number above 0 if its tasks share their slots with the tasks of the other
 *     operators that have this number
 * @param assignsState whether the job's tasks find their state in a checkpoint of other code
 *     themselves. It counts only for the first operator.
 * @param outlivesOthers whether its one task keeps running while the failover regions that it sends
 *     to restart. It counts only for the first operator.
 * @param description a title for people, followed by any lines of details; it may be empty
 * @param beginsAgain see {@link JobGraph#beginsAgain}. It counts only for the first operator.
 */
@Editable
public record OperatorNode(
    @Field(1) String id,
    @Field(2) Kind kind,
    @Field(3) int parallelism,
    @Field(value = 4, level = 5, feature = "an operator that keeps its parallelism") boolean fixed,
    @Field(value = 5, level = 10, feature = "an operator with a maximum parallelism")
        int maxParallelism,
    @Field(value = 6, level = RuleLevel.OPERATOR_TRAITS, feature = "sharing slots") int slotGroup,
    @Field(value = 7, level = RuleLevel.OPERATOR_TRAITS, feature = "an upgrade of a Flink job")
        boolean assignsState,
    @Field(value = 8, level = RuleLevel.OPERATOR_TRAITS, feature = "a control task")
        boolean outlivesOthers,
    @Field(value = 9, level = RuleLevel.OPERATOR_TRAITS, feature = "an operator's description")
        String description,
    @Field(value = 10, level = RuleLevel.BEGINS_AGAIN, feature = "a job without checkpoints")
        boolean beginsAgain)
    implements OperatorNodeEdit.With {
  public static final Pattern SYNTAX = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");

  /** The kinds of operators. */
  public enum Kind implements Coded {
    /** The operator reads from an external system. */
    SOURCE,
    /** The operator receives records and emits records. */
    TRANSFORM,
    /** The operator writes to an external system in transactions. */
    SINK
  }

  /** Checks the id and the parallelism. */
  public OperatorNode {
    if (!SYNTAX.matcher(id).matches()) {
      throw new IllegalArgumentException(
          "operator id must match " + SYNTAX + ", is " + Text.cut(id, 64));
    }
    checkParallelism(id, parallelism);
    if (maxParallelism < 0) {
      throw new IllegalArgumentException("the maximum parallelism of " + id + " is negative");
    }
    if (slotGroup < 0) {
      throw new IllegalArgumentException("the slot group of " + id + " is negative");
    }
  }

  /** Creates an operator that has a slot for each task, and no description. */
  public OperatorNode(String id, Kind kind, int parallelism, boolean fixed, int maxParallelism) {
    this(id, kind, parallelism, fixed, maxParallelism, 0, false, false, "", false);
  }

  /** Returns a copy without what needs format level {@value RuleLevel#OPERATOR_TRAITS}. */
  public OperatorNode withoutTraits() {
    return new OperatorNode(id, kind, parallelism, fixed, maxParallelism);
  }

  /** Adds the operator to a hash. Fields of later releases count only if they are set. */
  public void addTo(Hash64 hash) {
    hash.add(id).add(kind.code()).add(parallelism);
    if (maxParallelism != 0) {
      hash.add(maxParallelism);
    }
    if (!equals(withoutTraits())) {
      hash.add("traits").add(slotGroup).add(assignsState).add(outlivesOthers).add(description);
    }
    if (beginsAgain) {
      hash.add("begins again");
    }
  }

  /** Creates an operator without a maximum parallelism. */
  public OperatorNode(String id, Kind kind, int parallelism, boolean fixed) {
    this(id, kind, parallelism, fixed, 0);
  }

  /**
   * Checks that the operator's code can run at this parallelism.
   *
   * @throws IllegalArgumentException if it is above the operator's maximum
   */
  public void checkMaximum(int wanted) {
    if (maxParallelism != 0 && wanted > maxParallelism) {
      throw new IllegalArgumentException(
          id + " can run at a parallelism of at most " + maxParallelism + ", not " + wanted);
    }
  }

  /** Creates an operator that can be rescaled. */
  public static OperatorNode of(String id, Kind kind, int parallelism) {
    return new OperatorNode(id, kind, parallelism, false, 0);
  }

  public static void checkParallelism(String of, int parallelism) {
    if (parallelism < 1 || parallelism > JobGraph.MAX_TASKS) {
      throw new IllegalArgumentException(
          "parallelism of "
              + Text.cut(of, 64)
              + " must be 1 to "
              + JobGraph.MAX_TASKS
              + ", is "
              + parallelism);
    }
  }
}

package io.cairn.coordinator.checkpoint.graph;

import io.cairn.coordinator.checkpoint.value.Coded;
import io.cairn.coordinator.checkpoint.value.Editable;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Text;
import java.util.regex.Pattern;

/**
 * One operator of a job's graph.
 *
 * @param id stable over submissions: {@code [a-z0-9][a-z0-9_-]{0,63}}
 * @param kind what it does
 * @param parallelism number of its tasks, at least 1
 * @param fixed whether a rescale leaves it at that
 */
@Editable
public record OperatorNode(
    @Field(1) String id,
    @Field(2) Kind kind,
    @Field(3) int parallelism,
    @Field(value = 4, level = 5, feature = "an operator that keeps its parallelism") boolean fixed)
    implements OperatorNodeEdit.With {
  public static final Pattern SYNTAX = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");

  /** What an operator does. */
  public enum Kind implements Coded {
    /** Reads from outside. */
    SOURCE,
    /** Records in, records out. */
    TRANSFORM,
    /** Writes to outside in transactions. */
    SINK
  }

  /** Checks id and range. */
  public OperatorNode {
    if (!SYNTAX.matcher(id).matches()) {
      throw new IllegalArgumentException(
          "operator id must match " + SYNTAX + ", is " + Text.cut(id, 64));
    }
    checkParallelism(id, parallelism);
  }

  /** One of which nothing else is said. */
  public static OperatorNode of(String id, Kind kind, int parallelism) {
    return OperatorNodeEdit.builder().id(id).kind(kind).parallelism(parallelism).done();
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

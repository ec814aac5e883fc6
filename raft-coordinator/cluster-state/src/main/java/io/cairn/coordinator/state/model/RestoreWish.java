package io.cairn.coordinator.state.model;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Reserved;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Says where a submitted job should start: from a savepoint, or from the newest checkpoint of the
 * last job with the same name.
 *
 * @param job the job that took the savepoint, or null to continue from the last job that had the
 *     same name as the submitted one
 * @param savepoint the savepoint's name, or an empty string if {@code job} is null
 * @param dropped the operators whose state is discarded, sorted. An entry may also name a single
 *     state of an operator, as {@code operator/state}. Such an entry needs a cluster at format
 *     level {@value SinceLevel#DROPPED_STATES} or higher.
 * @param rescales whether operators may have a different parallelism than they had in the
 *     checkpoint
 * @param older whether the user accepts an older state if the one that matches the name's committed
 *     output has been deleted
 */
@Reserved("4 to 21")
public record RestoreWish(
    @Field(1) @Nullable JobId job,
    @Field(2) String savepoint,
    @Field(3) List<String> dropped,
    @Field(22) boolean rescales,
    @Field(value = 23, level = RuleLevel.NAME_HISTORY) boolean older,
    @Field(value = 24, level = RuleLevel.ROLLBACK, feature = "a rollback", sparse = true)
        VersionStep step) {
  private static final Pattern STATE = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

  /**
   * Asks to continue from the last job with the same name. If there was none, the job starts
   * without state.
   */
  public static RestoreWish continuing(List<String> dropped) {
    return new RestoreWish(null, "", dropped, true);
  }

  /** Creates a wish that accepts no older state. */
  public RestoreWish(
      @Nullable JobId job, String savepoint, List<String> dropped, boolean rescales) {
    this(job, savepoint, dropped, rescales, false, VersionStep.FORWARD);
  }

  /** Returns a copy that accepts, or does not accept, an older state. */
  public RestoreWish withOlder(boolean accepted) {
    return new RestoreWish(job, savepoint, dropped, rescales, accepted, step);
  }

  /** Returns a copy that says more about the change of the code. */
  public RestoreWish withStep(VersionStep other) {
    return new RestoreWish(job, savepoint, dropped, rescales, older, other);
  }

  /** Checks the bounds. */
  public RestoreWish {
    if ((job == null) != savepoint.isEmpty()) {
      throw new IllegalArgumentException("give both the savepoint's job and its name, or neither");
    }
    if (job != null && !SavepointName.SYNTAX.matcher(savepoint).matches()) {
      throw new IllegalArgumentException(
          "a savepoint's name must match "
              + SavepointName.SYNTAX
              + ", is '"
              + Text.cut(savepoint, 64)
              + "'");
    }
    dropped = List.copyOf(new TreeSet<>(dropped));
    if (dropped.size() > JobGraph.MAX_OPERATORS) {
      throw new IllegalArgumentException(
          "at most " + JobGraph.MAX_OPERATORS + " operators and states can be dropped");
    }
    for (String each : dropped) {
      String operator = operatorOf(each);
      if (isState(each) && !STATE.matcher(each.substring(operator.length() + 1)).matches()) {
        throw new IllegalArgumentException(
            "a state's name must match "
                + STATE
                + ", but does not in '"
                + Text.cut(each, 130)
                + "'");
      }
      if (!OperatorNode.SYNTAX.matcher(operator).matches()) {
        throw new IllegalArgumentException(
            "an operator's id must match "
                + OperatorNode.SYNTAX
                + ", is '"
                + Text.cut(operator, 64)
                + "'");
      }
    }
  }

  /** Returns whether any entry drops an individual state rather than a whole operator. */
  public boolean dropsStates() {
    return dropped.stream().anyMatch(RestoreWish::isState);
  }

  /** Returns whether the entry names a single state and not a whole operator. */
  public static boolean isState(String dropped) {
    return dropped.indexOf('/') >= 0;
  }

  public static String operatorOf(String dropped) {
    return isState(dropped) ? dropped.substring(0, dropped.indexOf('/')) : dropped;
  }
}

package io.cairn.trial;

import io.cairn.api.OperatorState;
import io.cairn.api.TaskContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notes the state that operators keep outside keyed state. A rescale does not move such state with
 * the keys, so it is the usual cause of wrong output after a rescale.
 */
final class UnkeyedStates implements Probe {
  private final Map<String, String> lists = new ConcurrentHashMap<>();
  private final Set<String> withSnapshot = ConcurrentHashMap.newKeySet();

  @Override
  public void declaring(Task task, TaskContext context, String method, Object[] arguments) {
    if (method.equals("operatorState")) {
      OperatorState.Redistribution how = (OperatorState.Redistribution) arguments[2];
      lists.merge(
          task.operator(),
          "its operator state '%s' is %s".formatted(arguments[0], describe(how)),
          (known, next) -> known.contains(next) ? known : known + ", and " + next);
    }
  }

  private static String describe(OperatorState.Redistribution how) {
    return switch (how) {
      case SPLIT -> "dealt out round robin, so a task may get any number of elements of any key";
      case UNION -> "given whole to every task, which must drop the elements that it does not own";
      case BROADCAST -> "copied from one task to all, so it must be the same in all tasks";
    };
  }

  @Override
  public void snapshotTaken(Task task, byte[] bytes) {
    if (bytes.length > 0) {
      withSnapshot.add(task.operator());
    }
  }

  /** Says what a rescale does to the state of an operator, or nothing if it has no such state. */
  Optional<String> of(String operator) {
    return withSnapshot.contains(operator)
        ? Optional.of("the bytes of its snapshot() are copied to every task")
        : Optional.ofNullable(lists.get(operator));
  }
}

package io.cairn.agent.runtime;

import io.cairn.agent.task.KeyFingerprints;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.util.ArrayList;
import java.util.List;

/** Checks that the opened code of a task will find the state that the task has restored. */
final class RestoredStates {

  private RestoredStates() {}

  /**
   * Checks one task.
   *
   * @return the warnings to log, one line each
   * @throws TaskException if the code does not declare a restored state, or computes other keys
   */
  static List<String> check(TaskIdentity task, StoreContext context) throws TaskException {
    try {
      List<String> warnings = new ArrayList<>(task.spec().inherited().checkAtStart(context));
      KeyFingerprints.check(task, context)
          .ifPresent(found -> warnings.add(task.shown() + ": " + found.text()));
      return warnings;
    } catch (IncompatibleStateException | IllegalStateException e) {
      throw new TaskException(task.task(), e);
    }
  }
}

package io.cairn.storage.state.rescale;

import io.cairn.storage.state.database.StateSettings;
import java.nio.file.Path;
import java.util.List;

/**
 * A request to build the state of one new task from the state of the old tasks after a rescale.
 *
 * @param target the directory for the new state, which must be empty or not exist
 * @param settings the settings of the new task
 * @param instance the index of the new task within its operator, starting at 0
 * @param parallelism the operator's new number of tasks
 * @param parts the states of all old tasks of the operator, in instance order
 */
public record RescaleRequest(
    Path target, StateSettings settings, int instance, int parallelism, List<StatePart> parts) {

  /** Checks the arguments and copies the list. */
  public RescaleRequest {
    if (instance < 0 || instance >= parallelism || parts.isEmpty()) {
      throw new IllegalArgumentException(
          "cannot build the state of instance "
              + instance
              + " of "
              + parallelism
              + " from "
              + parts.size()
              + " tasks");
    }
    parts = List.copyOf(parts);
  }
}

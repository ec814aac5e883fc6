package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import java.util.List;

/**
 * Recognizes the Raft log entries that advance a checkpoint. Some failpoints, which let tests
 * inject a fault at a chosen place in the code, fire only for such entries.
 */
final class CheckpointEntries {
  private CheckpointEntries() {}

  /** Returns whether any of the events advances a checkpoint. */
  static boolean isOne(List<Event> events) {
    for (Event event : events) {
      if (event instanceof CheckpointEvent.CheckpointRequest
          || event instanceof CheckpointEvent.Acked
          || event instanceof CheckpointEvent.MetadataDurable
          || (event instanceof JobEvent.TaskStatusUpdate update
              && update.checkpoint().value() > 0)) {
        return true;
      }
    }
    return false;
  }
}

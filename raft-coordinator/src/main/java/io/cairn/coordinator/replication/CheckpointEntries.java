package io.cairn.coordinator.replication;

import io.cairn.coordinator.checkpoint.event.Event;
import java.util.List;

/** Recognizes the log entries that advance a checkpoint. Some failpoints fire only for those. */
final class CheckpointEntries {
  private CheckpointEntries() {}

  /** Returns whether any of the events advances a checkpoint. */
  static boolean isOne(List<Event> events) {
    for (Event event : events) {
      if (event instanceof Event.CheckpointRequest
          || event instanceof Event.Acked
          || event instanceof Event.MetadataDurable
          || (event instanceof Event.TaskStatusUpdate update && update.checkpoint().value() > 0)) {
        return true;
      }
    }
    return false;
  }
}

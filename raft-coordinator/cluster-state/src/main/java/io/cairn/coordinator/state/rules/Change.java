package io.cairn.coordinator.state.rules;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.value.JobId;
import org.jspecify.annotations.Nullable;

/**
 * One event of the Raft log, with its outcome and the replicated states before and after it. One
 * event changes a checkpoint's status at most once.
 */
public record Change(Event event, Outcome outcome, ClusterState before, ClusterState after) {
  /**
   * Returns whether the event only reports the progress of tasks in a checkpoint, and changes the
   * status of neither the checkpoint nor its job. Such an event gives the leader and the agents
   * nothing new to do.
   */
  public boolean isProgress() {
    if (event instanceof CheckpointEvent.Acked ack) {
      return isSame(ack.job(), ack.checkpoint());
    }
    return event instanceof JobEvent.TaskStatusUpdate status
        && status.phase().isOfCheckpoint()
        && isSame(status.job(), status.checkpoint());
  }

  private boolean isSame(JobId id, CheckpointId checkpoint) {
    JobState old = before.job(id);
    JobState now = after.job(id);
    if (old == null || now == null) {
      return old == null && now == null;
    }
    return old.status() == now.status()
        && old.attemptNumber().equals(now.attemptNumber())
        && statusOf(old, checkpoint) == statusOf(now, checkpoint);
  }

  private static @Nullable CheckpointStatus statusOf(JobState job, CheckpointId id) {
    CheckpointState checkpoint = job.checkpoint(id);
    return checkpoint == null ? null : checkpoint.status();
  }

  /** Returns this change with another state after it. */
  public Change leadingTo(ClusterState state) {
    return new Change(event, outcome, before, state);
  }
}

package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Outcome;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.JobId;
import org.jspecify.annotations.Nullable;

/** What one event of a batch changed. It takes no checkpoint further than to its next state. */
public record Change(Event event, Outcome outcome, ClusterState before, ClusterState after) {
  /**
   * Whether it is nothing but tasks' words on a checkpoint, and neither that nor its job changed
   * its status: then nobody has anything to do that was not to be done before.
   */
  public boolean isProgress() {
    if (event instanceof Event.Acked ack) {
      return isSame(ack.job(), ack.checkpoint());
    }
    return event instanceof Event.TaskStatusUpdate status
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
}

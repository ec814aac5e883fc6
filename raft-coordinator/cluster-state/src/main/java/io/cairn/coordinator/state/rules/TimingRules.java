package io.cairn.coordinator.state.rules;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.CheckpointTimings;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.LastSteps;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.value.JobId;
import java.util.function.UnaryOperator;

/**
 * Records what the last steps of a completed checkpoint took, and keeps the slowest checkpoints.
 */
public final class TimingRules {
  private TimingRules() {}

  /** Notes how long the metadata of a checkpoint took, which has just completed. */
  public static ClusterState completed(ClusterState state, CheckpointEvent.MetadataDurable event) {
    return record(
        state,
        event.job(),
        event.checkpoint(),
        before -> new LastSteps(Math.max(0, event.writeMillis()), 0, 0));
  }

  /** Notes how long a sink task's commit took. */
  public static ClusterState committed(ClusterState state, CheckpointEvent.SinkCommitted event) {
    CheckpointState checkpoint = state.existing(event.job()).checkpoint(event.checkpoint());
    // A restored task confirms the checkpoint that it has started from, which was timed before.
    if (checkpoint == null
        || event.commitMillis() <= RequestContext.of(checkpoint).lastSteps().commitMillis()
        || event.attempt().compareTo(checkpoint.attempt()) > 0) {
      return state;
    }
    return record(
        state,
        event.job(),
        event.checkpoint(),
        before -> new LastSteps(before.metadataMillis(), event.commitMillis(), event.task()));
  }

  private static ClusterState record(
      ClusterState state, JobId id, CheckpointId checkpointId, UnaryOperator<LastSteps> change) {
    CheckpointState checkpoint = state.existing(id).checkpoint(checkpointId);
    if (checkpoint == null
        || !checkpoint.wasCompleted()
        || !state.hasLevel(SinceLevel.CRITICAL_PATHS)) {
      return state;
    }
    RequestContext context = RequestContext.of(checkpoint);
    ClusterState next =
        ProtocolSteps.apply(
            state,
            id,
            new Cleanup.Annotate(checkpointId, context.with(change.apply(context.lastSteps()))));
    JobState job = next.existing(id);
    // A savepoint is slow by nature, and no output waits for it.
    if (checkpoint.kind().isSavepoint() || !job.holdsState(checkpoint)) {
      return next;
    }
    CheckpointTimings timings = job.timings().with(job, job.existing(checkpointId));
    return timings.equals(job.timings()) ? next : next.with(job.withTimings(timings));
  }
}

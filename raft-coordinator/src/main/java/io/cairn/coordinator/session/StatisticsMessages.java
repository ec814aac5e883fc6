package io.cairn.coordinator.session;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobCounters;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.protocol.v1.JobStatistics;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * Describes a job's checkpoints and restarts for its metric reporters, which run on agents. This
 * class has no side effects.
 */
final class StatisticsMessages {
  /** Flink's value of a metric about something that has not happened yet. */
  private static final long NONE = -1;

  private StatisticsMessages() {}

  /** Only the agent of a job's first task gets its statistics, so that they are reported once. */
  static Optional<JobStatistics> of(JobId id, AgentId asking, ClusterState state) {
    JobState job = state.job(id);
    AttemptState attempt = job == null ? null : job.attempt();
    if (job == null
        || attempt == null
        || attempt.placement().isEmpty()
        || !attempt.placement().get(0).agent().equals(asking)) {
      return Optional.empty();
    }
    JobCounters counters = job.counters();
    JobStatistics.Builder all =
        JobStatistics.newBuilder()
            .setJobId(id.value())
            .setState(job.status().name())
            .setSinceMillis(counters.statusSinceWallMillis())
            .putNumbers("numRestarts", counters.restarts())
            .putNumbers("fullRestarts", counters.restarts())
            .putNumbers("numberOfCompletedCheckpoints", counters.completed())
            .putNumbers("numberOfFailedCheckpoints", counters.aborted())
            .putNumbers("numberOfInProgressCheckpoints", job.unfinished().size())
            .putNumbers(
                "totalNumberOfCheckpoints",
                counters.completed() + counters.aborted() + job.unfinished().size())
            .putNumbers(
                "lastCheckpointRestoreTimestamp",
                counters.restores().count() == 0 ? NONE : counters.restores().lastWallMillis());
    CheckpointState last = job.checkpoint(job.newestCompleted());
    BiConsumer<String, ToLongFunction<CheckpointState>> put =
        (name, value) -> all.putNumbers(name, last == null ? NONE : value.applyAsLong(last));
    put.accept("lastCompletedCheckpointId", one -> one.id().value());
    put.accept("lastCheckpointDuration", CheckpointState::durationMillis);
    put.accept("lastCheckpointSize", one -> one.tally().stats().uploadedBytes());
    put.accept("lastCheckpointFullSize", one -> one.tally().stateBytes());
    put.accept("lastCheckpointPersistedData", one -> one.tally().stats().overtakenBytes());
    put.accept("lastCheckpointMetadataSize", one -> one.metadata().length());
    put.accept(
        "lastCheckpointCompletedTimestamp",
        one -> one.requestedWallMillis() + one.durationMillis());
    return Optional.of(
        all.setCheckpointPath(last == null ? "" : StorePaths.checkpoint(id, last)).build());
  }
}

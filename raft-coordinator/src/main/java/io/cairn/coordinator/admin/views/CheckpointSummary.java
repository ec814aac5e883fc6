package io.cairn.coordinator.admin.views;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.JobState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Statistics over the completed checkpoints of a job that are still in the history. The field names
 * are those of Flink's REST API. The values come from the replicated state, so they are the same on
 * every replica.
 *
 * @param duration the time from request to end, in milliseconds
 * @param checkpointedSize the uploaded bytes
 * @param stateSize the size of all state that a checkpoint refers to, in bytes
 * @param alignment the longest barrier alignment of a task, in milliseconds
 */
record CheckpointSummary(
    @JsonProperty("end_to_end_duration") Statistics duration,
    @JsonProperty("checkpointed_size") Statistics checkpointedSize,
    @JsonProperty("state_size") Statistics stateSize,
    @JsonProperty("alignment") Statistics alignment) {

  /**
   * The distribution of one value. Percentiles use the nearest rank. All fields are 0 if there are
   * no values.
   */
  record Statistics(
      int count, long min, long max, long avg, long p50, long p90, long p95, long p99) {
    static Statistics of(long[] values) {
      if (values.length == 0) {
        return new Statistics(0, 0, 0, 0, 0, 0, 0, 0);
      }
      long[] sorted = values.clone();
      Arrays.sort(sorted);
      return new Statistics(
          sorted.length,
          sorted[0],
          sorted[sorted.length - 1],
          Math.round(Arrays.stream(sorted).average().orElse(0)),
          percentile(sorted, 50),
          percentile(sorted, 90),
          percentile(sorted, 95),
          percentile(sorted, 99));
    }

    private static long percentile(long[] sorted, int percent) {
      int rank = (sorted.length * percent + 99) / 100;
      return sorted[Math.max(1, rank) - 1];
    }
  }

  static CheckpointSummary of(JobState job) {
    List<CheckpointState> completed = new ArrayList<>();
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      if (checkpoint.wasCompleted()) {
        completed.add(checkpoint);
      }
    }
    return new CheckpointSummary(
        statistics(completed, CheckpointState::durationMillis),
        statistics(completed, checkpoint -> checkpoint.tally().stats().uploadedBytes()),
        statistics(completed, checkpoint -> checkpoint.tally().stateBytes()),
        statistics(completed, checkpoint -> checkpoint.tally().stats().alignMillis()));
  }

  private static Statistics statistics(
      List<CheckpointState> checkpoints, ToLongFunction<CheckpointState> metric) {
    return Statistics.of(checkpoints.stream().mapToLong(metric).toArray());
  }
}

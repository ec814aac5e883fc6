package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The answer of {@code GET /jobs/{job}/checkpoints}.
 *
 * @param checkpoints the checkpoints, newest first
 */
public record CheckpointHistory(
    CheckpointCounts counts, Summary summary, List<CheckpointInfo> checkpoints) {
  /**
   * Statistics over the completed checkpoints of a job that are still in the history. The field
   * names are those of Flink's REST API. The values come from the replicated state, so they are the
   * same on every replica.
   *
   * @param duration the time from request to end, in milliseconds
   * @param checkpointedSize the uploaded bytes
   * @param stateSize the size of all state that a checkpoint refers to, in bytes
   * @param alignment the longest barrier alignment of a task, in milliseconds
   */
  public record Summary(
      @JsonProperty("end_to_end_duration") Statistics duration,
      @JsonProperty("checkpointed_size") Statistics checkpointedSize,
      @JsonProperty("state_size") Statistics stateSize,
      @JsonProperty("alignment") Statistics alignment) {}

  /**
   * The distribution of one value. Percentiles use the nearest rank. All fields are 0 if there are
   * no values.
   */
  public record Statistics(
      int count, long min, long max, long avg, long p50, long p90, long p95, long p99) {}
}

package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.CheckpointHistory;
import io.cairn.admin.answer.CheckpointHistory.Statistics;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.JobState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;

/** Computes the statistics over a job's completed checkpoints. */
final class CheckpointSummary {
  private CheckpointSummary() {}

  private static Statistics distribution(long[] values) {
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

  static CheckpointHistory.Summary of(JobState job) {
    List<CheckpointState> completed = new ArrayList<>();
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      if (checkpoint.wasCompleted() && job.holdsState(checkpoint)) {
        completed.add(checkpoint);
      }
    }
    return new CheckpointHistory.Summary(
        statistics(completed, CheckpointState::durationMillis),
        statistics(completed, checkpoint -> checkpoint.tally().stats().uploadedBytes()),
        statistics(completed, checkpoint -> checkpoint.tally().stateBytes()),
        statistics(completed, checkpoint -> checkpoint.tally().stats().alignMillis()));
  }

  private static Statistics statistics(
      List<CheckpointState> checkpoints, ToLongFunction<CheckpointState> metric) {
    return distribution(checkpoints.stream().mapToLong(metric).toArray());
  }
}

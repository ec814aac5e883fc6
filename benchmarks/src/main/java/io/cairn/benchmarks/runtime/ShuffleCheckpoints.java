package io.cairn.benchmarks.runtime;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.localcluster.ClusterPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the duration of checkpoints in a job with a wide shuffle, in which each of many tasks
 * reads from many others.
 */
final class ShuffleCheckpoints {
  private static final int AGENTS = 2;
  private static final int RECORDS_PER_SECOND = 1_000;
  private static final int KEYS = 1_000;

  /**
   * The number of warm-up checkpoints, which take about 40 s together. Without this warm-up, JIT
   * compilation in the three coordinators and two agents would account for a third of the measured
   * time.
   */
  private static final int WARMUP = 400;

  /**
   * How often the benchmark asks whether a checkpoint is over. Asking more often would add no
   * precision, because the leader measures the durations. It would only take processor time from
   * the cluster.
   */
  private static final int POLL_MILLIS = 50;

  private final RuntimeSettings settings;

  ShuffleCheckpoints(RuntimeSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns the checkpoints' durations in milliseconds, as the leader measured them, in ascending
   * order.
   */
  List<Long> measure() throws IOException, InterruptedException {
    int parallelism = settings.shuffleTasks() / 2;
    List<Long> millis = new ArrayList<>();
    try (MeasuredCluster cluster =
        MeasuredCluster.start(
            ClusterPlan.Store.FILE, AGENTS, settings.shuffleTasks() / AGENTS, settings)) {
      cluster.submit(parallelism, KEYS, RECORDS_PER_SECOND, 0);
      for (int i = 0; i < WARMUP + settings.checkpoints(); i++) {
        long id = cluster.job().triggerCheckpoint();
        cluster.await(
            "checkpoint " + id, POLL_MILLIS, () -> cluster.job().checkpoint(id).hasEnded());
        CheckpointInfo checkpoint = cluster.job().checkpoint(id);
        if (!checkpoint.hasSucceeded()) {
          throw new IOException("checkpoint " + id + ": " + checkpoint);
        }
        if (i >= WARMUP) {
          millis.add(checkpoint.durationMillis());
        }
      }
      System.err.println(
          "  the last checkpoint: "
              + cluster.job().checkpoint(cluster.job().checkpoints().get(0).id()));
    }
    return millis.stream().sorted().toList();
  }
}

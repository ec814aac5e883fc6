package io.cairn.benchmarks.runtime;

import io.cairn.localcluster.ClusterPlan;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long processing is interrupted when the leader or an agent is killed. The measured
 * job is {@link KeyedCount}. It runs at a fixed rate and takes a checkpoint every second.
 */
final class Kills {
  private static final int SLOTS = 8;
  private static final int PARALLELISM = 2;
  private static final long INTERVAL_MILLIS = 1_000;

  /**
   * After killing the leader, the benchmark looks for pauses in processing during a period of this
   * length. The period is ample, because an election takes only half a second.
   */
  private static final long LOOKED_AT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final RuntimeSettings settings;

  /**
   * The result of the measurement, in milliseconds.
   *
   * @param agentRestart the time from restarting the killed agent until each of its tasks has
   *     processed a record
   * @param agentKill the time from killing the agent until each task has processed a record again
   * @param leaderGap the longest pause between two records of a task, in the period after the
   *     leader was killed
   * @param calmGap the longest such pause in an equally long period before the leader was killed
   */
  record Result(double agentRestart, double agentKill, double leaderGap, double calmGap) {}

  Kills(RuntimeSettings settings) {
    this.settings = settings;
  }

  Result measure(boolean leader, boolean agent) throws IOException, InterruptedException {
    try (MeasuredCluster cluster =
        MeasuredCluster.start(ClusterPlan.Store.FILE, 1, SLOTS, settings)) {
      cluster.submit(PARALLELISM, settings.keys(), settings.rate(), INTERVAL_MILLIS);
      Thread.sleep(settings.warmupSeconds() * 1_000L);
      long before = cluster.completed();
      cluster.await("three checkpoints", () -> cluster.completed() >= before + 3);
      double[] gaps = leader ? killLeader(cluster) : new double[] {Double.NaN, Double.NaN};
      double[] starts = agent ? killAgent(cluster) : new double[] {Double.NaN, Double.NaN};
      return new Result(starts[0], starts[1], gaps[0], gaps[1]);
    }
  }

  private static double[] killLeader(MeasuredCluster cluster)
      throws IOException, InterruptedException {
    String leader = cluster.leader();
    long killed = System.nanoTime();
    cluster.processes().kill(leader);
    cluster.await("another leader", () -> !leader.equals(cluster.leader()));
    long before = cluster.completed();
    cluster.await("a checkpoint under the new leader", () -> cluster.completed() > before);
    cluster.await("time to pass", () -> System.nanoTime() - killed > LOOKED_AT_NANOS);
    double gap = longestPauseMillis(cluster, killed, killed + LOOKED_AT_NANOS);
    double calm = longestPauseMillis(cluster, killed - LOOKED_AT_NANOS, killed);
    cluster.processes().restart(leader);
    cluster.await("the killed coordinator", () -> cluster.processes().ready(leader));
    return new double[] {gap, calm};
  }

  private static double longestPauseMillis(MeasuredCluster cluster, long from, long until) {
    return cluster.progress().stream()
            .mapToLong(task -> task.longestPauseNanos(from, until))
            .max()
            .orElse(0)
        / 1e6;
  }

  static double[] killAgent(MeasuredCluster cluster) throws IOException, InterruptedException {
    String agent = cluster.processes().agents().get(0);
    long[] begun = cluster.progress().stream().mapToLong(ProgressFile::begun).toArray();
    long killed = System.nanoTime();
    cluster.processes().kill(agent);
    long started = System.nanoTime();
    cluster.processes().restart(agent);
    cluster.await("every task to process again", () -> allProcess(cluster, begun));
    long first =
        cluster.progress().stream().mapToLong(ProgressFile::firstRecordNanos).max().orElse(0);
    return new double[] {(first - started) / 1e6, (first - killed) / 1e6};
  }

  private static boolean allProcess(MeasuredCluster cluster, long[] begun) {
    for (int i = 0; i < begun.length; i++) {
      ProgressFile task = cluster.progress().get(i);
      if (task.begun() == begun[i] || task.firstRecordNanos() == 0) {
        return false;
      }
    }
    return true;
  }
}

package io.cairn.benchmarks.runtime;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Target;
import io.cairn.localcluster.ClusterPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures an agent whose job has millions of open windows. The benchmark reports how much memory
 * the agent uses, and how soon the agent processes records again after it has been killed and
 * restarted.
 */
record OpenWindows(RuntimeSettings settings) {
  private static final long MANY_KEYS = 10_000_000;
  private static final int RATE = 300_000;
  private static final int KILLS = 3;
  private static final long INTERVAL_MILLIS = 3_000;
  private static final int LOOK_MILLIS = 200;
  private static final long FILL_BOUND_SECONDS = 900;

  private record Result(long mostResident, double restartMillis) {}

  void measure(BenchReport report) throws IOException, InterruptedException {
    Result one = with(1);
    Result many = with(MANY_KEYS);
    report.metric(
        "openWindowsResidentMiB", (double) (many.mostResident() >> 20), Target.atMost(1_024));
    report.metric(
        "openWindowsRestartMoreMs",
        many.restartMillis() - one.restartMillis(),
        Target.atMost(1_000));
    report.limit("oneWindowRestartMs", one.restartMillis());
  }

  private Result with(long keys) throws IOException, InterruptedException {
    try (MeasuredCluster cluster =
        MeasuredCluster.start(ClusterPlan.Store.FILE, 1, LargeState.SLOTS, settings)) {
      cluster.submit(WindowedCount.class, 1, keys, RATE, INTERVAL_MILLIS);
      cluster.await(
          "a window of each key", LOOK_MILLIS, () -> cluster.records() >= keys, FILL_BOUND_SECONDS);
      long resident = 0;
      List<Double> restarts = new ArrayList<>();
      for (int kill = 0; kill < KILLS; kill++) {
        long before = cluster.completed();
        cluster.await("two checkpoints", LOOK_MILLIS, () -> cluster.completed() >= before + 2);
        resident = Math.max(resident, cluster.memoryOfAgent("VmHWM"));
        restarts.add(Kills.killAgent(cluster)[0]);
      }
      System.err.printf("  %,d keys: processing after %s ms%n", keys, restarts);
      return new Result(resident, Contender.median(restarts));
    }
  }
}

package io.cairn.benchmarks.coordinator;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * Measures how many acks per second the coordinators make durable, and how the cost of an ack
 * depends on the number of tasks. An ack is a task's report that its snapshot for a checkpoint is
 * stored.
 */
final class AckBenchmark {
  /**
   * The number of jobs that take checkpoints at the same time. With this many jobs, the cores stay
   * busy even while one job waits for its checkpoint's metadata to be written.
   */
  private static final int JOBS = 6;

  private static final int TASKS = 10_000;

  /**
   * The job sizes at which the cost of an ack is measured. Each pair holds the number of tasks per
   * job and the number of jobs. The agents have enough slots to run the jobs of all pairs at once.
   */
  private static final int[][] CURVE = {{100, 32}, {300, 16}, {1_000, 8}, {3_000, 4}, {10_000, 4}};

  private static final int[] WARMING = {1_000, 8};

  /**
   * The warm-up before the measurement of each job size. During this time the jobs drift apart, so
   * that they no longer take checkpoints in lockstep.
   */
  private static final Duration CURVE_WARMUP = Duration.ofSeconds(2);

  private AckBenchmark() {}

  static void throughput(BenchPlan plan, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    Rounds.Result result = measure(plan, "acks", TASKS, JOBS);
    report.metric("acksPerSecond", result.perSecond(), Target.atLeast(300_000));
    report.setting("acks: jobs at once", JOBS);
    report.setting("acks: agents", Fleet.AGENTS);
    report.detail(
        "acks",
        Map.of(
            "rounds", result.rounds(),
            "roundP50Ms", result.p50Millis(),
            "coordinatorCpuMicrosPerAck", result.coordinatorMicros()));
  }

  /**
   * Measures the cost per ack for several job sizes. All sizes are measured on the same warmed-up
   * cluster, so that only the number of tasks differs.
   */
  static void curve(BenchPlan plan, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    List<Map<String, Object>> rows = new ArrayList<>();
    try (Coordinators cluster = plan.cluster("curve");
        Fleet fleet = Fleet.connect(cluster)) {
      rounds(cluster, fleet, WARMING[0], WARMING[1], plan.lasting(plan.warmup(), Duration.ZERO));
      for (int[] point : CURVE) {
        BenchPlan each = plan.lasting(CURVE_WARMUP, plan.measure().dividedBy(2));
        Rounds.Result result = rounds(cluster, fleet, point[0], point[1], each);
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("tasks", point[0]);
        row.put("jobs", point[1]);
        row.put("checkpoints", result.rounds());
        row.put("acksPerSecond", result.perSecond());
        row.put("coordinatorCpuMicrosPerAck", result.coordinatorMicros());
        row.put("roundP50Ms", result.p50Millis());
        rows.add(row);
        report.metric("cpuMicrosPerAck" + point[0] + "Tasks", result.coordinatorMicros(), null);
      }
    }
    report.detail("costPerAck", rows);
  }

  private static Rounds.Result measure(BenchPlan plan, String name, int tasks, int jobs)
      throws IOException, InterruptedException, TimeoutException {
    try (Coordinators cluster = plan.cluster(name);
        Fleet fleet = Fleet.connect(cluster)) {
      return rounds(cluster, fleet, tasks, jobs, plan);
    }
  }

  private static Rounds.Result rounds(
      Coordinators cluster, Fleet fleet, int tasks, int jobs, BenchPlan plan)
      throws InterruptedException, TimeoutException {
    List<Long> ids = new ArrayList<>();
    for (int i = 0; i < jobs; i++) {
      ids.add(fleet.job("load-" + tasks + "-" + i, tasks));
    }
    Rounds.Result result = Rounds.run(cluster, fleet, ids, tasks, plan);
    for (long id : ids) {
      fleet.cancel(id);
    }
    return result;
  }
}

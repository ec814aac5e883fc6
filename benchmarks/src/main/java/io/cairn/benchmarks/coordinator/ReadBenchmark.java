package io.cairn.benchmarks.coordinator;

import io.cairn.admin.AdminClient;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Measures how much checkpoints slow down while clients read from the admin API. A job of 1,000
 * tasks takes two checkpoints per second. Periods in which every replica receives read requests
 * alternate with periods without reads. The benchmark also measures how long it takes to read the
 * details of a checkpoint that has 10,000 tasks.
 */
final class ReadBenchmark {
  private static final int TASKS = 1_000;
  private static final int MANY_TASKS = 10_000;
  private static final int DETAILS = 30;
  private static final long MIN_PAUSE_MILLIS = 375;
  private static final long MAX_PAUSE_MILLIS = 625;
  private static final Duration TURN = Duration.ofSeconds(5);

  /**
   * Randomizes the pauses between checkpoints. Replicas answer read requests in batches, on fixed
   * cycles of 50 ms and 250 ms. With a fixed pause, each checkpoint would start at the same point
   * of those cycles.
   */
  private static final Random PAUSES = new Random(54);

  private ReadBenchmark() {}

  static void measure(BenchPlan plan, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    try (Coordinators cluster = plan.cluster("reads");
        Fleet fleet = Fleet.connect(cluster)) {
      long job = fleet.job("tasks-" + TASKS, TASKS);
      try (ReadLoad reads = reads(cluster, fleet, job)) {
        // Raise the rate of reads gradually. At the full rate, requests would pile up as long as
        // the replicas' code is not JIT-compiled. The code for a kind of request is fully compiled
        // only after a replica has answered thousands of such requests.
        Duration half = plan.warmup().dividedBy(2);
        for (int rate = 1; rate <= ReadLoad.FULL; rate++) {
          reads.go(rate);
          turn(fleet, job, half.dividedBy(ReadLoad.FULL), new ArrayList<>());
        }
        turn(fleet, job, half, new ArrayList<>());
      }
      try (ReadLoad reads = reads(cluster, fleet, job)) {
        compare(plan, report, fleet, job, reads);
      }
      fleet.cancel(job);
      details(report, fleet, cluster.client());
    }
  }

  /**
   * Creates a load of requests that read everything about the job. The requests ask for details of
   * the newest checkpoint only, because older checkpoints drop out of the job's history.
   */
  private static ReadLoad reads(Coordinators cluster, Fleet fleet, long job)
      throws InterruptedException, TimeoutException {
    fleet.checkpoint(job);
    String of = "jobs/" + job;
    String all = of + "/checkpoints";
    long newest = cluster.client().job(job).checkpoints(1).checkpoints().get(0).id();
    return new ReadLoad(
        cluster, List.of("cluster", "jobs", of, all, all + "/" + newest, "members"));
  }

  private static void compare(
      BenchPlan plan, BenchReport report, Fleet fleet, long job, ReadLoad reads)
      throws InterruptedException, TimeoutException {
    List<Double> without = new ArrayList<>();
    List<Double> with = new ArrayList<>();
    for (long left = plan.measure().toNanos(); left > 0; left -= TURN.toNanos()) {
      reads.go(0);
      turn(fleet, job, TURN, without);
      reads.go(ReadLoad.FULL);
      turn(fleet, job, TURN, with);
    }
    reads.go(0);
    Numbers unloaded = new Numbers(without);
    Numbers read = new Numbers(with);
    report.metric(
        "checkpointWithReadsOverWithout",
        read.percentile(50) / unloaded.percentile(50),
        Target.atMost(1.2));
    report.detail("checkpointWithoutReadsMs", unloaded.summary());
    report.detail("checkpointWithReadsMs", read.summary());
    report.detail("reads", reads.summary());
  }

  private static void turn(Fleet fleet, long job, Duration turn, List<Double> millis)
      throws InterruptedException, TimeoutException {
    long end = System.nanoTime() + turn.toNanos();
    for (long next = afterPause(System.nanoTime()); next < end; next = afterPause(next)) {
      TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
      millis.add(fleet.checkpoint(job) / 1e6);
    }
  }

  private static long afterPause(long nanos) {
    return nanos
        + TimeUnit.MILLISECONDS.toNanos(PAUSES.nextLong(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
  }

  private static void details(BenchReport report, Fleet fleet, AdminClient client)
      throws InterruptedException, TimeoutException {
    long job = fleet.job("tasks-" + MANY_TASKS, MANY_TASKS);
    fleet.checkpoint(job);
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < DETAILS; i++) {
      long begun = System.nanoTime();
      client.job(job).checkpoint(1);
      millis.add((System.nanoTime() - begun) / 1e6);
    }
    Numbers numbers = new Numbers(millis);
    report.metric("detail10000TasksP50Ms", numbers.percentile(50), Target.atMost(200));
    report.detail("detail10000TasksMs", numbers.summary());
    fleet.cancel(job);
  }
}

package io.cairn.benchmarks.coordinator;

import io.cairn.admin.AdminClient;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * Measures the time from killing the leader with SIGKILL until the next write is committed.
 *
 * <p>The write changes a job's settings. The benchmark sends it right after the kill, and uses the
 * same client as the {@code cairn} command. The surviving coordinator that receives the write keeps
 * it waiting until there is a new leader. The cluster has agents and a running job, which takes
 * some checkpoints before each kill.
 */
final class FailoverBenchmark {
  private static final int CHECKPOINTS_BEFORE = 20;

  private final Coordinators cluster;
  private final AdminClient client;
  private final long job;
  private long value = 60_000;

  private FailoverBenchmark(Coordinators cluster, long job) {
    this.cluster = cluster;
    this.client = cluster.client();
    this.job = job;
  }

  static void measure(BenchPlan plan, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    try (Coordinators cluster = plan.cluster("failover");
        Fleet fleet = Fleet.connect(cluster)) {
      long job = fleet.job("steady", 100);
      FailoverBenchmark benchmark = new FailoverBenchmark(cluster, job);
      List<Double> millis = new ArrayList<>();
      for (int i = 0; i < plan.failovers(); i++) {
        for (int k = 0; k < CHECKPOINTS_BEFORE; k++) {
          fleet.checkpoint(job);
        }
        IdleMachine.await();
        millis.add(benchmark.once());
        fleet.watch().awaitConnected(Fleet.AGENTS, 30_000);
      }
      Numbers numbers = new Numbers(millis);
      report.metric("failoverP50Ms", numbers.percentile(50), Target.atMost(200));
      report.metric("failoverMaxMs", numbers.max(), Target.atMost(500));
      report.setting("failovers", plan.failovers());
      report.detail("failoverMs", numbers.summary());
      report.detail("eachFailoverMs", millis);
    }
  }

  private double once() throws IOException, InterruptedException {
    int leader = cluster.leader().index();
    write();
    long killed = System.nanoTime();
    cluster.kill(leader);
    write();
    double millis = (System.nanoTime() - killed) / 1e6;
    cluster.restart(leader);
    return millis;
  }

  /** Changes a setting and waits until the change is committed. */
  private void write() throws InterruptedException {
    client.job(job).changeSettings(Map.of("timeoutMillis", value++));
  }
}

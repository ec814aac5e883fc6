package io.cairn.benchmarks.coordinator;

import io.cairn.admin.AdminClient;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Target;
import io.cairn.cli.client.AdminClients;
import io.cairn.process.HostPort;
import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * Measures the time from the loss of the leader's machine until the next write is committed.
 *
 * <p>To simulate the loss, the benchmark suspends the leader's process, so that the leader sends
 * nothing and closes no connection. The benchmark also drops all packets that are sent to the
 * leader. To make that possible, each coordinator has its own IP address in a network namespace
 * that {@code bin/bench} creates.
 */
final class MachineLossBenchmark {
  private static final String DEVICE = "void0";
  private static final String OTHER_END = "void1";
  private static final String NETWORK = "10.77.0.";

  private final Coordinators cluster;
  private final long job;
  private long value = 60_000;

  private MachineLossBenchmark(Coordinators cluster, long job) {
    this.cluster = cluster;
    this.job = job;
  }

  static void measure(BenchPlan plan, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    prepareNetwork();
    try (Coordinators cluster = plan.clusterAt("gone", NETWORK);
        Fleet fleet = Fleet.connect(cluster)) {
      MachineLossBenchmark benchmark = new MachineLossBenchmark(cluster, fleet.job("steady", 100));
      List<Double> millis = new ArrayList<>();
      for (int i = 0; i < plan.failovers(); i++) {
        IdleMachine.await();
        millis.add(benchmark.once());
        fleet.watch().awaitConnected(Fleet.AGENTS, 30_000);
      }
      Numbers numbers = new Numbers(millis);
      report.metric("machineGoneP50Ms", numbers.percentile(50), Target.atMost(700));
      report.metric("machineGoneMaxMs", numbers.max(), Target.atMost(1_500));
      report.detail("machineGoneMs", numbers.summary());
    }
  }

  /**
   * Sets up the coordinators' addresses. If an address is removed later, packets for that address
   * are routed to a virtual Ethernet device, which discards them.
   */
  private static void prepareNetwork() throws IOException, InterruptedException {
    ip("link", "add", DEVICE, "type", "veth", "peer", "name", OTHER_END);
    ip("link", "set", DEVICE, "up");
    ip("link", "set", OTHER_END, "up");
    for (int i = 1; i <= Coordinators.REPLICAS; i++) {
      ip("address", "add", NETWORK + i + "/32", "dev", "lo");
      ip("neigh", "add", NETWORK + i, "lladdr", "02:00:00:00:00:01", "dev", DEVICE);
    }
    ip("route", "add", NETWORK + "0/24", "dev", DEVICE);
  }

  private double once() throws IOException, InterruptedException {
    int leader = cluster.leader().index();
    List<HostPort> others = new ArrayList<>();
    for (int i = 0; i < Coordinators.REPLICAS; i++) {
      if (i != leader) {
        others.add(cluster.admin(i));
      }
    }
    AdminClient client = AdminClients.of(others);
    write(client);
    long gone = System.nanoTime();
    cluster.process(leader).signal(Signal.STOP);
    ip("address", "del", NETWORK + (leader + 1) + "/32", "dev", "lo");
    write(client);
    double millis = (System.nanoTime() - gone) / 1e6;
    cluster.kill(leader);
    ip("address", "add", NETWORK + (leader + 1) + "/32", "dev", "lo");
    cluster.restart(leader);
    return millis;
  }

  /** Changes a setting and waits until the change is committed. */
  private void write(AdminClient client) throws InterruptedException {
    client.job(job).changeSettings(Map.of("timeoutMillis", value++));
  }

  private static void ip(String... words) throws IOException, InterruptedException {
    Finished ip = Launch.of(words).through(List.of("ip")).run(Duration.ofMinutes(1));
    if (!ip.succeeded()) {
      throw new IOException(
          ip + "GONE needs root, iproute2 and unshare, and must be the only selected benchmark");
    }
  }
}

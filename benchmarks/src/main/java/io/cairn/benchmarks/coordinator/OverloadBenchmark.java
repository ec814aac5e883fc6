package io.cairn.benchmarks.coordinator;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.BusyLoops;
import io.cairn.benchmarks.report.Target;
import io.cairn.cli.client.AdminClients;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Measures how a cluster starts and runs on an overloaded machine. The benchmark runs {@code cairn
 * dev} while {@link BusyLoops} use the processors. If etcd is installed, an etcd cluster runs at
 * the same time for comparison.
 */
final class OverloadBenchmark {
  private static final Duration START_BOUND = Duration.ofMinutes(10);
  private static final Duration WATCHED = Duration.ofMinutes(5);
  private static final long INTERVAL_MILLIS = 10_000;

  private static final ObjectMapper JSON = new ObjectMapper();

  private OverloadBenchmark() {}

  static void measure(BenchPlan plan, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    Path directory = Files.createDirectories(plan.directory().resolve("pressure"));
    List<ChildProcess> all = new ArrayList<>();
    Duration bound = START_BOUND.plus(WATCHED).plusMinutes(1);
    BusyLoops busy = BusyLoops.start(bound, directory.resolve("output"));
    try (EtcdCluster etcd = EtcdCluster.in(directory);
        busy) {
      etcd.start();
      measure(directory, all, report);
      etcd.report(report);
    } finally {
      all.forEach(ChildProcess::terminate);
      for (ChildProcess process : all) {
        process.stop(Duration.ofMinutes(1));
      }
    }
  }

  private static void measure(Path directory, List<ChildProcess> all, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    Path card = directory.resolve("cluster.json");
    String cairn = Path.of(System.getProperty("cairn.home"), "bin", "cairn").toString();
    long begun = System.nanoTime();
    ChildProcess dev = start(directory, cairn, "dev", "--store", "file", "--file", card.toString());
    all.add(dev);
    await(begun, () -> Files.exists(card) || !dev.alive(), "a cluster");
    if (!dev.alive()) {
      throw new IOException("cairn dev has ended; see " + directory.resolve("output"));
    }
    String addresses = JSON.readTree(card.toFile()).path("env").path("CAIRN_COORDINATORS").asText();
    AdminClient client = AdminClients.parse(addresses).within(Duration.ofSeconds(30));
    await(begun, () -> isRunning(client), "a job");
    report.metric("busyUntilRunningS", (System.nanoTime() - begun) / 1e9, Target.atMost(240));

    client.job(1).changeSettings(Map.of("intervalMillis", INTERVAL_MILLIS));
    long leaders = client.stale().leaders(1).changes();
    long since = System.currentTimeMillis();
    TimeUnit.MILLISECONDS.sleep(WATCHED.toMillis());

    long changes = client.stale().leaders(1).changes() - leaders;
    report.metric("busyLeaderChanges", (double) changes, Target.atMost(2));
    long completed = 0;
    List<Long> millis = new ArrayList<>();
    for (CheckpointInfo each : client.stale().job(1).checkpoints(1_000).checkpoints()) {
      if (each.hasSucceeded() && each.requestedAt() >= since) {
        completed++;
        millis.add(each.durationMillis());
      }
    }
    long due = WATCHED.toMillis() / INTERVAL_MILLIS;
    report.metric("busyCheckpointsOfDue", (double) completed / due, Target.atLeast(0.9));
    report.detail("busyCheckpointMs", millis);
  }

  private static boolean isRunning(AdminClient client) throws InterruptedException {
    try {
      return client.stale().job(1).info().state().equals("RUNNING");
    } catch (AdminException busy) { // The machine is overloaded, or the job is not submitted yet.
      return false;
    }
  }

  private interface Condition {
    boolean holds() throws InterruptedException;
  }

  private static void await(long begun, Condition condition, String what)
      throws InterruptedException, TimeoutException {
    while (!condition.holds()) {
      if (System.nanoTime() - begun > START_BOUND.toNanos()) {
        throw new TimeoutException("timed out waiting for " + what + " after " + START_BOUND);
      }
      TimeUnit.MILLISECONDS.sleep(500);
    }
  }

  /** Starts a command in its own process session, as {@code setsid} does. */
  static ChildProcess start(Path directory, String... command) throws IOException {
    String name = String.valueOf(Path.of(command[0]).getFileName());
    return Launch.of(command).inOwnSession().startUnread(name, directory.resolve("output"));
  }
}

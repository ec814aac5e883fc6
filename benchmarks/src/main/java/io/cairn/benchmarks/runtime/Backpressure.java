package io.cairn.benchmarks.runtime;

import io.cairn.admin.AdminClient;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures how long operations take while a slow sink causes backpressure. The operations are
 * checkpoints, a savepoint, a rescale, and draining an agent, which moves the agent's tasks
 * elsewhere.
 */
final class Backpressure {
  /**
   * The sink rates to test, in records per second; 0 means no limit. The slowest rate must be last.
   */
  static final List<Integer> RATES = List.of(0, 20_000, 2_000, 200);

  private static final int AGENTS = 2;
  private static final int SLOTS = 8;
  private static final int POLL_MILLIS = 50;
  private static final long BOUND_SECONDS = 300;
  private static final long TIMEOUT_MILLIS = 120_000;

  /** The time allowed for all buffers upstream of the sink to fill. */
  private static final long FILL_MILLIS = 15_000;

  private final ClusterPlan.Store store;
  private final RuntimeSettings settings;

  /**
   * The result of the measurement.
   *
   * @param checkpoints for each sink rate, the checkpoints' durations in milliseconds, in ascending
   *     order
   * @param operations the duration of each operation in milliseconds, at the slowest rate
   */
  record Result(Map<Integer, List<Long>> checkpoints, Map<String, Long> operations) {}

  Backpressure(ClusterPlan.Store store, RuntimeSettings settings) {
    this.store = store;
    this.settings = settings;
  }

  Result measure() throws IOException, InterruptedException {
    Map<Integer, List<Long>> checkpoints = new LinkedHashMap<>();
    Map<String, Long> operations = new LinkedHashMap<>();
    try (MeasuredCluster cluster = MeasuredCluster.start(store, AGENTS, SLOTS, settings)) {
      Path jar = JobJar.of(SlowSink.class, cluster.processes().directory());
      for (int rate : RATES) {
        String job = "slow-" + rate;
        submit(cluster.admin(), jar, job, rate);
        awaitRunning(cluster, job);
        Thread.sleep(FILL_MILLIS);
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < settings.checkpoints(); i++) {
          millis.add(checkpoint(cluster, job));
        }
        checkpoints.put(rate, millis.stream().sorted().toList());
        System.err.println(
            "  checkpoint durations (ms) at a sink rate of "
                + rate
                + " records/s: "
                + checkpoints.get(rate));
        if (rate == RATES.get(RATES.size() - 1)) {
          operations.put("savepoint", savepoint(cluster, job));
          operations.put("rescale", rescale(cluster, job));
          Thread.sleep(FILL_MILLIS);
          operations.put("drain", drain(cluster, job));
        }
        cluster.admin().job(job).cancel();
      }
    }
    return new Result(checkpoints, operations);
  }

  private static void submit(AdminClient admin, Path jar, String name, int rate)
      throws IOException, InterruptedException {
    var unused =
        new JobSubmission(
                jar,
                SlowSink.class.getName(),
                name,
                Map.of(SlowSink.RATE, Integer.toString(rate)),
                new JobSubmission.Policy(0, TIMEOUT_MILLIS, 3, 50))
            .submit(admin);
  }

  private static void awaitRunning(MeasuredCluster cluster, String job)
      throws IOException, InterruptedException {
    await(cluster, job + " to run", () -> view(cluster, job).state().equals("RUNNING"));
  }

  private static JobInfo view(MeasuredCluster cluster, String job) throws InterruptedException {
    return cluster.admin().job(job).info();
  }

  private static void await(
      MeasuredCluster cluster, String what, MeasuredCluster.Condition condition)
      throws IOException, InterruptedException {
    cluster.await(what, POLL_MILLIS, condition, BOUND_SECONDS);
  }

  /** Takes a checkpoint and returns its duration in milliseconds, as the leader measured it. */
  private static long checkpoint(MeasuredCluster cluster, String job)
      throws IOException, InterruptedException {
    JobClient client = cluster.admin().job(job);
    long id = client.triggerCheckpoint().checkpointId();
    await(cluster, "checkpoint " + id, () -> client.checkpoint(id).hasEnded());
    CheckpointInfo ended = client.checkpoint(id);
    if (!ended.hasSucceeded()) {
      throw new IOException("checkpoint " + id + " of " + job + ": " + ended.reason());
    }
    return ended.durationMillis();
  }

  private static long savepoint(MeasuredCluster cluster, String job)
      throws IOException, InterruptedException {
    long begun = System.nanoTime();
    JobClient client = cluster.admin().job(job);
    long id = client.createSavepoint("").checkpointId();
    await(
        cluster,
        "the savepoint",
        () ->
            client.savepoints().stream()
                .anyMatch(each -> each.checkpointId() == id && each.state().equals("COMPLETED")));
    return millisSince(begun);
  }

  private static long rescale(MeasuredCluster cluster, String job)
      throws IOException, InterruptedException {
    long attempt = view(cluster, job).attempt();
    long begun = System.nanoTime();
    cluster.admin().job(job).rescale(1);
    awaitNext(cluster, job, attempt);
    return millisSince(begun);
  }

  private static long drain(MeasuredCluster cluster, String job)
      throws IOException, InterruptedException {
    long attempt = view(cluster, job).attempt();
    String agent = view(cluster, job).placement().get(0).agent();
    long begun = System.nanoTime();
    cluster.admin().drainAgent(agent);
    awaitNext(cluster, job, attempt);
    return millisSince(begun);
  }

  private static void awaitNext(MeasuredCluster cluster, String job, long attempt)
      throws IOException, InterruptedException {
    await(
        cluster,
        job + " to run in a new attempt",
        () -> {
          JobInfo now = view(cluster, job);
          return now.attempt() > attempt && now.state().equals("RUNNING");
        });
  }

  private static long millisSince(long nanos) {
    return (System.nanoTime() - nanos) / 1_000_000;
  }
}

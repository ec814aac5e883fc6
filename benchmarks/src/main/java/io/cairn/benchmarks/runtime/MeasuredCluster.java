package io.cairn.benchmarks.runtime;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.api.Job;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Surroundings;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster for the runtime benchmarks. It has three coordinators and some agents, each in a
 * separate process. It runs one job at a time. By default that job is {@link KeyedCount}, which
 * counts records by key. This class is not thread-safe.
 */
final class MeasuredCluster implements Closeable {
  static final String NAME = "keyed-count";
  private static final Duration BOUND = Duration.ofSeconds(90);
  private static final long RESTART_DELAY_MILLIS = 50;
  private static final long TIMEOUT_MILLIS = 60_000;
  private static final int POLL_MILLIS = 2;

  private final LocalCluster cluster;

  /**
   * All calls share one client. Each additional client would have its own threads, which would
   * compete with the measured processes.
   */
  private final AdminClient admin;

  private final HttpClient http = HttpClient.newHttpClient();

  private final List<ProgressFile> progress = new ArrayList<>();
  private @Nullable JobHandle job;

  private MeasuredCluster(LocalCluster cluster, AdminClient admin) {
    this.cluster = cluster;
    this.admin = admin;
  }

  /** A condition to poll. */
  @FunctionalInterface
  interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  /** A way to start the processes of a cluster. */
  @FunctionalInterface
  private interface Start {
    void processes(LocalCluster cluster) throws IOException, InterruptedException;
  }

  /**
   * Starts the cluster on the loopback address.
   *
   * @param slots the number of slots of each agent
   */
  static MeasuredCluster start(
      ClusterPlan.Store store, int agents, int slots, RuntimeSettings settings)
      throws IOException, InterruptedException {
    return start(store, agents, slots, settings, Surroundings.loopback());
  }

  /**
   * Starts the cluster. The {@code surroundings} determine how its processes are launched. For
   * example, {@link OlderRelease} launches them with the jars of an older release.
   */
  static MeasuredCluster start(
      ClusterPlan.Store store,
      int agents,
      int slots,
      RuntimeSettings settings,
      Surroundings surroundings)
      throws IOException, InterruptedException {
    List<String> ids = IntStream.rangeClosed(1, agents).mapToObj(i -> "a" + i).toList();
    ClusterPlan plan =
        ClusterPlan.small("cairn-bench", store, false).withAgents(ids, slots, settings.agentJvm());
    return start(plan, surroundings);
  }

  /** Starts the cluster that the plan describes. */
  static MeasuredCluster start(ClusterPlan plan, Surroundings surroundings)
      throws IOException, InterruptedException {
    LocalCluster cluster = start(plan, surroundings, LocalCluster::start);
    return new MeasuredCluster(cluster, cluster.admin());
  }

  /**
   * Starts a cluster on a store that the caller has prepared, and that is given as a URI. Its admin
   * client waits long for an answer, so that a busy moment does not end a long measurement.
   */
  static MeasuredCluster startOn(String store, ClusterPlan plan, Surroundings surroundings)
      throws IOException, InterruptedException {
    LocalCluster cluster = start(plan, surroundings, created -> created.startOn(store));
    return new MeasuredCluster(cluster, cluster.admin().within(BOUND));
  }

  private static LocalCluster start(ClusterPlan plan, Surroundings surroundings, Start start)
      throws IOException, InterruptedException {
    LocalCluster cluster =
        LocalCluster.create(plan, surroundings, line -> System.err.println("  " + line));
    try {
      start.processes(cluster);
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  /**
   * Submits {@link KeyedCount} and waits until each counting task has processed a record.
   *
   * @param rate the records per second of all sources together, or 0 for no limit
   */
  void submit(int parallelism, long keys, long rate, long intervalMillis)
      throws IOException, InterruptedException {
    submit(KeyedCount.class, parallelism, keys, rate, intervalMillis);
  }

  /**
   * Submits a job that takes the same arguments as {@link KeyedCount}, and waits until it processes
   * records.
   */
  void submit(Class<? extends Job> job, int parallelism, long keys, long rate, long intervalMillis)
      throws IOException, InterruptedException {
    Path directory = cluster.directory().resolve("progress");
    for (int instance = 0; instance < parallelism; instance++) {
      progress.add(ProgressFile.open(directory, instance));
    }
    Map<String, String> arguments = new LinkedHashMap<>();
    arguments.put(KeyedCount.PARALLELISM, Integer.toString(parallelism));
    arguments.put(KeyedCount.KEYS, Long.toString(keys));
    arguments.put(KeyedCount.RATE, Long.toString(rate));
    arguments.put(KeyedCount.PROGRESS, directory.toString());
    submit(
        job,
        arguments,
        new JobSubmission.Policy(intervalMillis, TIMEOUT_MILLIS, 3, RESTART_DELAY_MILLIS));
    await("every task to process", () -> progress.stream().allMatch(p -> p.records() > 0));
  }

  /** Submits any job, without waiting for it to run. */
  void submit(Class<? extends Job> code, Map<String, String> arguments, JobSubmission.Policy policy)
      throws IOException {
    Path jar = JobJar.of(code, cluster.directory());
    submit(new JobSubmission(jar, code.getName(), NAME, arguments, policy));
  }

  /** Submits a job with a name of its own, without waiting for it to run. */
  void submit(JobSubmission submission) {
    job = JobHandle.submit(() -> admin, submission);
  }

  /** Returns the job that was submitted last. */
  JobHandle job() {
    return Objects.requireNonNull(job, "no job has been submitted");
  }

  /** Returns the progress file of each counting task. */
  List<ProgressFile> progress() {
    return progress;
  }

  /**
   * Returns how many records all tasks together have processed since the job last started or
   * restarted.
   */
  long records() {
    return progress.stream().mapToLong(ProgressFile::records).sum();
  }

  /** Returns how many checkpoints the job has completed in total. */
  long completed() throws InterruptedException {
    return job().info().counts().completed();
  }

  /**
   * Returns the first agent's memory use in bytes.
   *
   * @param kind {@code VmRSS} for the current resident memory, or {@code VmHWM} for its peak
   */
  long memoryOfAgent(String kind) throws IOException {
    Path status = Path.of("/proc/" + cluster.pids().get(cluster.agents().get(0)) + "/status");
    return Files.readAllLines(status).stream()
        .filter(line -> line.startsWith(kind + ":"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) << 10)
        .sum();
  }

  /** Returns the id of the leader. */
  String leader() throws InterruptedException {
    return admin.cluster().leaderId();
  }

  /** Returns the value of a gauge without labels on the leader, or 0 if there is no leader. */
  double leaderGauge(String name) throws IOException, InterruptedException {
    String leader = leader();
    if (leader.isEmpty()) {
      return 0;
    }
    URI page = URI.create("http://" + cluster.adminAddress(leader) + "/metrics");
    HttpRequest request = HttpRequest.newBuilder(page).timeout(BOUND).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString())
        .body()
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow(() -> new IOException(page + " has no gauge " + name));
  }

  AdminClient admin() {
    return admin;
  }

  LocalCluster processes() {
    return cluster;
  }

  /**
   * Polls until a condition holds, more often than a {@link JobHandle} does, because benchmarks
   * measure how long that takes. A failed admin request counts as "not yet", because there may be
   * no leader.
   */
  void await(String what, Condition condition) throws IOException, InterruptedException {
    await(what, POLL_MILLIS, condition);
  }

  /** Polls at the given interval until a condition holds. */
  void await(String what, int pollMillis, Condition condition)
      throws IOException, InterruptedException {
    await(what, pollMillis, condition, BOUND.toSeconds());
  }

  /**
   * Polls at the given interval until a condition holds, and fails after the given number of
   * seconds.
   */
  void await(String what, int pollMillis, Condition condition, long seconds)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (!holds(condition)) {
      List<String> dead = cluster.dead();
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            "timed out after "
                + seconds
                + " s waiting for "
                + what
                + (dead.isEmpty() ? "" : "; processes that have exited: " + dead));
      }
      Thread.sleep(pollMillis);
    }
  }

  private static boolean holds(Condition condition) throws IOException, InterruptedException {
    try {
      return condition.holds();
    } catch (AdminException noLeader) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}

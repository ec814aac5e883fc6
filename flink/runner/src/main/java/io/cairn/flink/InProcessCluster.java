package io.cairn.flink;

import io.cairn.api.Internal;
import io.cairn.api.Job;
import io.cairn.api.JobDefinitionException;
import io.cairn.flink.adapter.client.Cluster;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.PlanFile;
import io.cairn.local.LocalJobException;
import io.cairn.local.LocalSavepoint;
import io.cairn.local.RestartingJob;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.flink.util.FileUtils;
import org.apache.flink.util.TemporaryClassLoaderContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the jobs that Flink programs submit on Cairn's test kit, in this process. The jobs take
 * checkpoints and restart as their settings say. This class is thread-safe.
 */
@Internal
public final class InProcessCluster implements Cluster, Closeable {
  private static final Logger log = LoggerFactory.getLogger(InProcessCluster.class);

  private static final long DEFAULT_INTERVAL_MILLIS = 10_000;

  /** Stands for no limit. */
  private static final Duration FOR_EVER = Duration.ofDays(36_500);

  private final Path directory = Files.createTempDirectory("cairn-savepoints-");
  private final List<Started> jobs = new CopyOnWriteArrayList<>();
  private final Map<String, LocalSavepoint> savepoints = new ConcurrentHashMap<>();
  private final Set<Long> cancelled = ConcurrentHashMap.newKeySet();

  private final Set<Long> awaited = ConcurrentHashMap.newKeySet();

  private record Started(RestartingJob job, URLClassLoader classes) {}

  /** Creates a cluster without jobs. */
  public InProcessCluster() throws IOException {}

  @Override
  public synchronized long submit(
      String name,
      Map<String, byte[]> resources,
      List<Path> jars,
      Map<String, Long> policy,
      String savepoint,
      boolean collects)
      throws IOException {
    Plan plan = PlanFile.read(Objects.requireNonNull(resources.get(PlanFile.RESOURCE)));
    URL[] urls = new URL[jars.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = jars.get(i).toUri().toURL();
    }
    var classes = new URLClassLoader(urls, Thread.currentThread().getContextClassLoader());
    Job job = (builder, arguments) -> FlinkJob.define(builder, plan, classes);
    long interval = policy.getOrDefault("intervalMillis", DEFAULT_INTERVAL_MILLIS);
    long pause = Math.max(interval, policy.getOrDefault("minPauseMillis", 0L));
    RestartingJob.Builder builder =
        RestartingJob.of(job, Map.of())
            .timeLimit(FOR_EVER)
            .checkpointEvery(interval == 0 ? FOR_EVER : Duration.ofMillis(pause))
            .maxRestarts(Math.toIntExact(policy.getOrDefault("maxRestarts", 0L)))
            .restartDelay(Duration.ofMillis(policy.getOrDefault("restartDelayMillis", 0L)));
    if (plan.isUnaligned()) {
      builder.unalignAfter(Duration.ofMillis(policy.getOrDefault("alignmentTimeoutMillis", 0L)));
    }
    if (!savepoint.isEmpty()) {
      LocalSavepoint saved = savepoints.get(savepoint);
      if (saved == null) {
        throw new JobDefinitionException("no job of this program has the savepoint " + savepoint);
      }
      builder.from(saved);
    }
    TemporaryClassLoaderContext context = TemporaryClassLoaderContext.of(classes);
    try (context) {
      jobs.add(new Started(builder.start(), classes));
    }
    return jobs.size();
  }

  /** Returns the jobs in the order of their submission. Their numbers begin at 1. */
  public List<RestartingJob> jobs() {
    return jobs.stream().map(Started::job).toList();
  }

  private RestartingJob job(long number) {
    return jobs.get(Math.toIntExact(number) - 1).job();
  }

  /** Each job is the first of a cluster of its own. */
  @Override
  public String identity(long job) {
    return job(job).clusterId() + "/1";
  }

  @Override
  public String state(long job) throws InterruptedException {
    if (!job(job).hasEnded()) {
      return "RUNNING";
    }
    try {
      job(job).awaitEnd();
      return "FINISHED";
    } catch (LocalJobException e) {
      return cancelled.contains(job) ? "CANCELLED" : "FAILED";
    }
  }

  @Override
  public void awaitFinished(long job) throws InterruptedException {
    try {
      job(job).awaitEnd();
    } catch (LocalJobException e) {
      awaited.add(job);
      throw cancelled.contains(job)
          ? new CancellationException("job-" + job + " was cancelled")
          : new IllegalStateException(e.getMessage(), e);
    }
  }

  @Override
  public void cancel(long job) {
    if (!job(job).hasEnded() && cancelled.add(job)) {
      try {
        job(job).close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public String savepoint(long job, boolean stop) throws InterruptedException {
    String name = "job-" + job + "/savepoint-" + UUID.randomUUID().toString().substring(0, 8);
    Path target = directory.resolve(name.replace('/', '-'));
    try {
      savepoints.put(name, stop ? job(job).stopWithSavepoint(target) : job(job).savepoint(target));
      return name;
    } catch (LocalJobException e) {
      throw new IllegalStateException("the savepoint was not completed: " + e.getMessage(), e);
    }
  }

  @Override
  public Optional<byte[]> request(long job, byte[] request) throws InterruptedException {
    Optional<CompletableFuture<byte[]>> answer = job(job).answer(request);
    try {
      return answer.isPresent() ? Optional.of(answer.get().get()) : Optional.empty();
    } catch (ExecutionException | CancellationException notRunning) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<byte[]> result(long job) {
    return job(job).result();
  }

  @Override
  public void ignored(List<String> settings) {}

  @Override
  public void note(String line) {
    log.info("{}", line);
  }

  @Override
  public void warn(String line) {
    log.info("{}", line);
  }

  /** Waits until all jobs have ended, and throws if one has failed unnoticed. */
  void awaitAll() throws InterruptedException {
    for (long job = 1; job <= jobs.size(); job++) {
      if (!cancelled.contains(job) && !awaited.contains(job)) {
        awaitFinished(job);
      }
    }
  }

  /** Stops all jobs, and deletes their state and savepoints. */
  @Override
  public void close() throws IOException {
    for (long job = 1; job <= jobs.size(); job++) {
      cancel(job);
    }
    for (Started started : jobs) {
      started.job().close();
      started.classes().close();
    }
    FileUtils.deleteDirectory(directory.toFile());
  }
}

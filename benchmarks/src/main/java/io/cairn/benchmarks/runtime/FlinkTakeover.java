package io.cairn.benchmarks.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.takeover.LimitedFileSystem;
import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the job of the benchmark {@code takeover} on Apache Flink, with incremental RocksDB
 * checkpoints and local recovery. The JobManager and three TaskManagers are separate processes.
 * Each TaskManager has one slot, and the same heap and state memory as an agent. This class is not
 * thread-safe.
 */
final class FlinkTakeover implements TakeoverCluster {
  private static final String HOST = "127.0.0.1";
  private static final String CHECKPOINT_PREFIX = "chk-";
  private static final int JOB_MANAGER_HEAP_MIB = 512;
  private static final int POLL_MILLIS = 250;
  private static final Duration REQUEST_BOUND = Duration.ofSeconds(30);

  /**
   * The number of heartbeats per timeout after {@link #tune}. Cairn's agents send the same number
   * within their heartbeat timeout, which Cairn calls the lease.
   */
  private static final int HEARTBEATS_PER_TIMEOUT = 6;

  private final TakeoverRun run;
  private final List<String> workerJvm;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> settings = new LinkedHashMap<>();
  private final Map<String, ChildProcess> taskManagers = new LinkedHashMap<>();
  private @Nullable ChildProcess jobManager;
  private int started;

  /** Chooses the settings, without starting a process. */
  FlinkTakeover(TakeoverRun run, RuntimeSettings runtime) {
    this.run = run;
    this.workerJvm = runtime.agentJvm();
    for (String process : List.of("jobmanager", "taskmanager")) {
      settings.put(process + ".bind-host", HOST);
    }
    for (String address : List.of("jobmanager.rpc", "rest")) {
      settings.put(address + ".address", HOST);
    }
    settings.put("rest.bind-address", HOST);
    settings.put("taskmanager.host", HOST);
    settings.put("taskmanager.numberOfTaskSlots", "1");
    settings.put("taskmanager.memory.managed.size", "256m");
    settings.put("parallelism.default", "" + run.tasks());
    settings.put("state.backend.type", "rocksdb");
    settings.put("execution.checkpointing.incremental", "true");
    settings.put("execution.checkpointing.interval", INTERVAL_MILLIS + " ms");
    settings.put("execution.checkpointing.dir", LimitedFileSystem.uriOf(run.store()));
    settings.put("execution.checkpointing.local-backup.enabled", "true");
    settings.put("execution.state-recovery.from-local", "true");
    settings.put(
        "execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
    // By default, the restart delay of one second grows with each failure within an hour. Without
    // that growth, each repetition is treated like a first failure.
    settings.put("restart-strategy.type", "exponential-delay");
    settings.put("restart-strategy.exponential-delay.max-backoff", "1 s");
    settings.put("takeover.workload", run.workload().text());
    settings.put("takeover.bandwidth-file", run.bandwidthFile().toString());
    settings.put("takeover.output", run.committed().toUri().toString());
    settings.put("takeover.owners", owners().toString());
  }

  /** Returns the directory in which each keyed task notes the id of its process. */
  private Path owners() {
    return run.directory().resolve("owners");
  }

  /** Starts the cluster with Flink's default timers, and waits until the job's state is full. */
  void fill() throws IOException, InterruptedException {
    Files.createDirectories(owners());
    start();
    run.awaitFilled();
  }

  /**
   * Replaces the cluster with one that has this heartbeat timeout, and that restarts the job
   * without a delay. The job continues from its last checkpoint.
   */
  void tune(long timeoutMillis) throws IOException, InterruptedException {
    close();
    settings.put("heartbeat.timeout", timeoutMillis + " ms");
    settings.put("heartbeat.interval", timeoutMillis / HEARTBEATS_PER_TIMEOUT + " ms");
    settings.put("heartbeat.rpc-failure-threshold", "1");
    settings.put("restart-strategy.type", "fixed-delay");
    settings.put("restart-strategy.fixed-delay.attempts", "" + Integer.MAX_VALUE);
    settings.put("restart-strategy.fixed-delay.delay", "0 s");
    settings.put("execution.state-recovery.path", LimitedFileSystem.uriOf(newestCheckpoint()));
    settings.put("execution.state-recovery.claim-mode", "CLAIM");
    start();
  }

  private Path newestCheckpoint() throws IOException {
    try (Stream<Path> files = Files.walk(run.store())) {
      return files
          .filter(directory -> Files.exists(directory.resolve("_metadata")))
          .max(Comparator.comparingLong(FlinkTakeover::checkpointId))
          .orElseThrow(() -> new IOException("Flink left no checkpoint in " + run.store()));
    }
  }

  private static long checkpointId(Path directory) {
    String name = String.valueOf(directory.getFileName());
    return Long.parseLong(name.substring(CHECKPOINT_PREFIX.length()));
  }

  private void start() throws IOException {
    List<Integer> ports = FreePorts.find(2);
    settings.put("jobmanager.rpc.port", "" + ports.get(0));
    settings.put("rest.port", "" + ports.get(1));
    ChildProcess manager = launch("jobmanager", Jvm.quickStart(JOB_MANAGER_HEAP_MIB));
    jobManager = manager;
    manager.awaitReady(run.bound());
    for (int worker = 0; worker < WORKERS; worker++) {
      startTaskManager();
    }
  }

  private void startTaskManager() throws IOException {
    ChildProcess process = launch("taskmanager", workerJvm);
    taskManagers.put(process.name(), process);
  }

  private ChildProcess launch(String role, List<String> options) throws IOException {
    String name = role + "-" + started++;
    Path disk = Files.createDirectory(run.directory().resolve(name));
    List<String> command = new ArrayList<>(Contender.flink("flink", "FlinkNode", disk, options));
    command.add(role);
    command.add("taskmanager.resource-id=" + name);
    settings.forEach((key, value) -> command.add(key + "=" + value));
    return Launch.of(command)
        .endingWithParent(Signal.KILL)
        .start(name, run.directory().resolve(name + ".log"));
  }

  @Override
  public void awaitReady() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + run.bound().toNanos();
    while (!registered().equals(taskManagers.keySet())) {
      for (ChildProcess process : taskManagers.values()) {
        if (!process.alive() || System.nanoTime() - deadline > 0) {
          throw new IOException("not all TaskManagers have registered:" + process.described());
        }
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private Set<String> registered() throws IOException, InterruptedException {
    URI uri = URI.create("http://" + HOST + ":" + settings.get("rest.port") + "/taskmanagers");
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(REQUEST_BOUND).build();
    String answer = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    Set<String> ids = new HashSet<>();
    new ObjectMapper()
        .readTree(answer)
        .path("taskmanagers")
        .forEach(manager -> ids.add(manager.path("id").asText()));
    return ids;
  }

  /**
   * Returns the TaskManager of the last keyed task. The first keyed task is avoided, because it
   * shares its slot with the source.
   */
  @Override
  public Victim victim() throws IOException {
    int instance = run.tasks() - 1;
    long pid = Long.parseLong(Files.readString(owners().resolve("" + instance)));
    return taskManagers.values().stream()
        .filter(process -> process.pid() == pid)
        .map(process -> new Victim(process, "keep/" + instance))
        .findAny()
        .orElseThrow(() -> new IOException("no TaskManager has the process id " + pid));
  }

  @Override
  public void explain(long fromMillis, long toMillis) {
    // Flink keeps no event history that could be shown.
  }

  @Override
  public void replace(Victim victim) throws IOException {
    remove(victim.process());
    startTaskManager();
  }

  private void remove(ChildProcess process) throws IOException {
    process.kill();
    taskManagers.remove(process.name());
    Directories.delete(run.directory().resolve(process.name()));
  }

  /** Kills the JobManager first, so that it cannot react to the end of the TaskManagers. */
  @Override
  public void close() throws IOException {
    if (jobManager != null) {
      jobManager.kill();
    }
    List<ChildProcess> all = List.copyOf(taskManagers.values());
    all.forEach(ChildProcess::kill);
    for (ChildProcess process : all) {
      remove(process);
    }
  }
}

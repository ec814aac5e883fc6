package io.cairn.agent.report;

import io.cairn.agent.runtime.AttemptRuntime;
import io.cairn.agent.runtime.TaskLoad;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.runtime.UserMetrics;
import io.cairn.process.metrics.Metrics;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.value.StateMetrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The agent's metrics, which docs/metrics.md lists. Events are counted when they happen, while the
 * busy, idle and backpressured times of tasks are read at each scrape. This class is thread-safe.
 *
 * <p>Series with the labels {@code job_id} and {@code task} exist only for running tasks. Their
 * number is bounded by the agent's slots times the length of the longest operator chain.
 */
public final class AgentMeters {
  private static final Duration[] BOUNDS =
      LongStream.of(1, 10, 50, 200, 1_000, 5_000, 30_000, 120_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private static final Duration[] PAUSE_BOUNDS =
      LongStream.of(1, 10, 25, 50, 75, 100, 120, 150, 200, 300, 500, 1_000, 5_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private final Metrics metrics;
  private final MeterRegistry registry;
  private final UserMetrics ofJobs = new UserMetrics();
  private final Set<AttemptRuntime> running = ConcurrentHashMap.newKeySet();
  private final Map<TaskKey, TaskSnapshot> newest = new ConcurrentHashMap<>();
  private final Map<MultiGauge, ToDoubleFunction<Shown>> perTask = new LinkedHashMap<>();
  private final Timer align;
  private final Timer pause;
  private final Timer local;
  private final Timer upload;
  private final Timer restore;
  private final Counter uploadedBytes;
  private final Counter fetchedBytes;
  private final Counter reusedBytes;
  private final Counter declined;
  private final Counter commits;
  private final Counter sessions;
  private volatile boolean connected;

  /** Returns the task's watermark, or NaN if it has none. */
  private static double timeOf(TaskLoad task) {
    TaskLoad.TaskWatermark time = task.time();
    return time == null || !time.reached().isTime() ? Double.NaN : time.reached().millis();
  }

  private record TaskKey(long jobId, String task) {}

  /**
   * Returns the number of distinct attempts, which are the runs of jobs between restarts. The set
   * may hold several runtimes of one attempt, because each failover region has its own runtime.
   */
  private static double attempts(Set<AttemptRuntime> running) {
    return running.stream().map(AttemptRuntime::attempt).distinct().count();
  }

  /** A running task, and its newest snapshot on this agent if it has one. */
  private record Shown(TaskLoad load, @Nullable TaskSnapshot newest) {
    StateMetrics state() {
      return newest == null ? StateMetrics.NONE : newest.metrics();
    }
  }

  public AgentMeters(Metrics metrics) {
    this.metrics = metrics;
    registry = metrics.registry();
    align = timer("checkpoint.align", "Time from a task's first barrier to its last barrier");
    pause = timer("checkpoint.pause", "Time for which a snapshot stops its task", PAUSE_BOUNDS);
    local = timer("checkpoint.local", "Time from the last barrier until the snapshot is on disk");
    upload = timer("upload", "Duration of a snapshot's upload");
    restore = timer("restore", "Time to restore the state of one task");
    uploadedBytes = bytes("upload.size", "Bytes uploaded to the blob store");
    fetchedBytes = bytes("restore.fetched", "Bytes read from the blob store to restore state");
    reusedBytes = bytes("restore.reused", "Bytes reused from this agent's disk to restore state");
    declined = counter("snapshots.declined", "Snapshots that could not be taken or uploaded");
    commits = counter("sink.commits", "Commits of sink tasks");
    sessions = counter("session.begun", "Sessions that this agent has established with a leader");
    metrics.gauge(
        "session.connected", "1 while there is a session with the leader", () -> connected ? 1 : 0);
    metrics.gauge("attempts", "Job attempts with tasks on this agent", () -> attempts(running));
    tasks("accumulateBusyTimeMs", "Total busy time", shown -> millis(shown.load().busyNanos()));
    tasks(
        "accumulateBackPressuredTimeMs",
        "Total time under backpressure",
        shown -> millis(shown.load().backPressuredNanos()));
    tasks("accumulateIdleTimeMs", "Total idle time", shown -> millis(shown.load().idleNanos()));
    tasks("numRecordsIn", "Records read", shown -> shown.load().read());
    tasks("numRecordsOut", "Records emitted", shown -> shown.load().emitted());
    tasks(
        "currentInputWatermark",
        "The watermark, in milliseconds since 1970",
        shown -> timeOf(shown.load()));
    tasks(
        "streamTimeLag",
        "How far the watermark is behind the wall clock, in milliseconds",
        shown -> System.currentTimeMillis() - timeOf(shown.load()));
    tasks(
        "checkpointAlignmentTime",
        "Alignment time of the newest checkpoint, in milliseconds",
        shown -> shown.newest() == null ? 0 : shown.newest().alignMillis());
    tasks(
        "stateFiles",
        "Number of files in the newest snapshot",
        shown -> shown.newest() == null ? 0 : shown.newest().local().files().size());
    tasks("stateSize", "Size of RocksDB's files, in bytes", shown -> shown.state().fileBytes());
    tasks(
        "memtableSize",
        "Size of RocksDB's memtables, in bytes",
        shown -> shown.state().memoryBytes());
    tasks(
        "pendingCompaction",
        "Data that RocksDB still has to compact, in bytes",
        shown -> shown.state().pendingCompactionBytes());
    tasks(
        "runningCompactions",
        "Number of running RocksDB compactions",
        shown -> shown.state().runningCompactions());
    metrics.source(this::look);
    metrics.append(ofJobs::page);
  }

  /**
   * Returns the registry for the metrics of user code. Those metrics are appended to the agent's
   * metrics page.
   */
  public UserMetrics ofJobs() {
    return ofJobs;
  }

  /**
   * Registers gauges that read the given objects. Those objects must stay open until the metrics
   * have been closed.
   */
  public void watch(StateResources memory, SegmentUploader uploader, int slots) {
    metrics.gauge(
        "state.memory.budget",
        "bytes",
        "Memory budget for the keyed state of all tasks",
        memory::budgetBytes);
    metrics.gauge(
        "state.memory.used",
        "bytes",
        "Part of the state memory budget that is in use",
        memory::usedBytes);
    metrics.gauge(
        "state.memory.pinned",
        "bytes",
        "Part of the used state memory that holds write buffers",
        memory::pinnedBytes);
    metrics.gauge(
        "uploads.unfinished",
        "Snapshots that wait for their upload or are being uploaded",
        uploader::unfinished);
    // "slots" is the older name of this metric. Coordinators use that name too, but for the slots
    // of the whole cluster.
    for (String name : List.of("agent.slots", "slots")) {
      metrics.gauge(name, "Slots of this agent; each operator chain takes one slot", () -> slots);
    }
  }

  public void began(AttemptRuntime attempt) {
    running.add(attempt);
  }

  public void ended(AttemptRuntime attempt) {
    running.remove(attempt);
  }

  public void connected(boolean now) {
    connected = now;
    if (now) {
      sessions.increment();
    }
  }

  void taken(HostedTask task, TaskSnapshot snapshot) {
    align.record(snapshot.alignMillis(), TimeUnit.MILLISECONDS);
    pause.record(snapshot.cost().pauseNanos(), TimeUnit.NANOSECONDS);
    local.record(snapshot.localMillis(), TimeUnit.MILLISECONDS);
    newest.put(new TaskKey(task.jobId(), task.name()), snapshot);
  }

  void uploaded(long bytes, Duration took) {
    upload.record(took);
    uploadedBytes.increment((double) bytes);
  }

  public void restored(long nanos, long fetched, long reused) {
    restore.record(nanos, TimeUnit.NANOSECONDS);
    fetchedBytes.increment((double) fetched);
    reusedBytes.increment((double) reused);
  }

  void declined() {
    declined.increment();
  }

  void committed() {
    commits.increment();
  }

  /**
   * Refreshes the series of all tasks. It is called before each scrape, for one scrape at a time.
   */
  private void look() {
    Map<TaskKey, Shown> shown = new LinkedHashMap<>();
    for (AttemptRuntime attempt : running) {
      for (TaskLoad load : attempt.loads()) {
        TaskKey key = new TaskKey(load.jobId(), load.task());
        shown.put(key, new Shown(load, newest.get(key)));
      }
    }
    newest.keySet().retainAll(shown.keySet());
    perTask.forEach(
        (gauge, value) -> {
          List<MultiGauge.Row<?>> rows = new ArrayList<>();
          shown.forEach(
              (key, task) -> {
                double now = value.applyAsDouble(task);
                if (!Double.isNaN(now)) {
                  rows.add(row(key, now));
                }
              });
          gauge.register(rows, true);
        });
  }

  private static MultiGauge.Row<?> row(TaskKey key, double value) {
    return MultiGauge.Row.of(
        Tags.of("job_id", Long.toString(key.jobId()), "task", key.task()), value);
  }

  private static double millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  private void tasks(String name, String what, ToDoubleFunction<Shown> value) {
    perTask.put(
        MultiGauge.builder("cairn.task." + name).description(what).register(registry), value);
  }

  private Timer timer(String name, String what) {
    return timer(name, what, BOUNDS);
  }

  private Timer timer(String name, String what, Duration[] bounds) {
    return Timer.builder("cairn." + name)
        .description(what)
        .serviceLevelObjectives(bounds)
        .register(registry);
  }

  private Counter bytes(String name, String what) {
    return Counter.builder("cairn." + name).description(what).baseUnit("bytes").register(registry);
  }

  private Counter counter(String name, String what) {
    return Counter.builder("cairn." + name).description(what).register(registry);
  }

  /** Returns all metrics of this process in the Prometheus text format. */
  public String page() {
    return metrics.page();
  }
}

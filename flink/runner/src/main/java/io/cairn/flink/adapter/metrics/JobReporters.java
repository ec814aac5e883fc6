package io.cairn.flink.adapter.metrics;

import io.cairn.api.bare.BareContext;
import io.cairn.flink.adapter.plan.FlinkIds;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plugin.Plugins;
import io.cairn.flink.adapter.secret.Secrets;
import io.cairn.flink.adapter.version.FlinkInterfaces;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.MetricOptions;
import org.apache.flink.metrics.Metric;
import org.apache.flink.metrics.View;
import org.apache.flink.metrics.reporter.MetricReporterFactory;
import org.apache.flink.runtime.clusterframework.types.ResourceID;
import org.apache.flink.runtime.metrics.MetricRegistry;
import org.apache.flink.runtime.metrics.groups.AbstractMetricGroup;
import org.apache.flink.runtime.metrics.groups.JobManagerJobMetricGroup;
import org.apache.flink.runtime.metrics.groups.JobManagerMetricGroup;
import org.apache.flink.runtime.metrics.groups.TaskManagerMetricGroup;
import org.apache.flink.runtime.metrics.scope.ScopeFormats;
import org.apache.flink.runtime.metrics.util.MetricUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metric reporters of one job on this agent. They live as long as the job's classes, so they
 * keep their ports and go on reporting while the job restarts. This class is thread-safe.
 */
public final class JobReporters implements FlinkInterfaces.Metrics {
  private static final Logger log = LoggerFactory.getLogger(JobReporters.class);

  /** A subtask from Kafka to Kafka has about 400 metrics, so this is room for 250 of those. */
  static final int MOST_METRICS = 100_000;

  /** How long the end of a job, or the start of its next version, waits for the reporters. */
  private static final Duration CLOSE_WITHIN = Duration.ofSeconds(2);

  /** Jobs share their classes only in a test's process. The class's lock guards this map. */
  private static final Map<JobID, JobReporters> RUNNING = new HashMap<>();

  private record Key(AbstractMetricGroup<?> group, String name) {}

  private final JobID id;
  private final String jobName;
  private final String host = hostName();
  private final ResourceID taskManager;
  private final ScopeFormats scopes;
  private final JobGauges gauges;
  private final List<ReporterThread> threads = new ArrayList<>();
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(
          work -> {
            Thread thread = new Thread(work, "metric-clock");
            thread.setDaemon(true);
            return thread;
          });

  /** The meters that no subtask updates. */
  private final Map<Key, View> views = new ConcurrentHashMap<>();

  // These fields are guarded by this object.
  private final Map<Key, Registration> registered = new HashMap<>();
  private boolean wasFull;

  private JobReporters(Plan plan, BareContext task) {
    id = FlinkIds.jobId(task.task());
    jobName = plan.jobName();
    // Some reporters need a name that no other job of the process has.
    taskManager = new ResourceID(task.measurements().agentId() + "-job-" + task.task().jobId());
    scopes = scopesOf(plan.jobConfiguration());
    gauges = new JobGauges(task.measurements().statistics(), this::newJobGroup);
  }

  /** Returns the reporters of a task's job, if it has any. The first call starts them. */
  public static synchronized Optional<JobReporters> of(
      Plan plan, BareContext task, ClassLoader loader) {
    JobReporters known = RUNNING.get(FlinkIds.jobId(task.task()));
    if (known == null && !ReporterSettings.of(plan.jobConfiguration()).isEmpty()) {
      known = new JobReporters(plan, task);
      RUNNING.put(known.id, known);
      task.onRelease("metric-reporters-" + known.id, known::close);
      known.start(plan.jobConfiguration(), loader);
    }
    return Optional.ofNullable(known);
  }

  private static ScopeFormats scopesOf(Configuration job) {
    try {
      return ScopeFormats.fromConfig(job);
    } catch (RuntimeException e) {
      log.warn("metrics.scope.* cannot be used, so the default scopes apply: {}", e.toString());
      return ScopeFormats.fromConfig(new Configuration());
    }
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return InetAddress.getLoopbackAddress().getHostName();
    }
  }

  private void start(Configuration job, ClassLoader loader) {
    Secrets secrets = new Secrets(loader);
    String delimiter = job.get(MetricOptions.SCOPE_DELIMITER);
    for (ReporterSettings settings : ReporterSettings.of(job)) {
      // The factory is kept, so that the tries to start load the plugin's classes only once.
      List<MetricReporterFactory> found = new ArrayList<>();
      Callable<Optional<OpenReporter>> opener =
          () -> {
            if (found.isEmpty()) {
              Plugins.service(MetricReporterFactory.class, settings.factory(), job, loader)
                  .ifPresent(found::add);
            }
            Configuration own = secrets.resolveSettings(settings.own());
            return found.stream()
                .findFirst()
                .map(factory -> new OpenReporter(factory, own, delimiter));
          };
      threads.add(
          new ReporterThread(settings, opener, line -> log.warn("{}", secrets.hiddenIn(line))));
    }
    threads.forEach(ReporterThread::start);
    clock.execute(
        () -> MetricUtils.instantiateStatusMetrics(newTaskManagerGroup(this).addGroup("Status")));
    var unused = clock.scheduleWithFixedDelay(this::tick, 0, 1, TimeUnit.SECONDS);
    unused =
        clock.scheduleWithFixedDelay(
            () -> views.values().forEach(JobReporters::update),
            View.UPDATE_INTERVAL_SECONDS,
            View.UPDATE_INTERVAL_SECONDS,
            TimeUnit.SECONDS);
  }

  private void tick() {
    gauges.refresh();
    threads.forEach(thread -> thread.check(System.nanoTime()));
  }

  /** Updates a meter. One that fails must not keep the others from being updated. */
  public static void update(View view) {
    try {
      view.update();
    } catch (RuntimeException e) {
      log.debug("a meter of the job cannot be updated", e);
    }
  }

  /** Returns a new root for the groups of a subtask, whose registry must call {@link #add}. */
  public TaskManagerMetricGroup newTaskManagerGroup(MetricRegistry registry) {
    return TaskManagerMetricGroup.createTaskManagerMetricGroup(registry, host, taskManager);
  }

  /** Returns a new group with the scope that the job has on a JobManager. The caller closes it. */
  public JobManagerJobMetricGroup newJobGroup() {
    return JobManagerMetricGroup.createJobManagerMetricGroup(this, host).addJob(id, jobName);
  }

  /** Counts the bytes that a subtask has read while it waited for a checkpoint's barriers. */
  public void aligned(long checkpointId, long bytes) {
    gauges.aligned(checkpointId, bytes);
  }

  /** Passes a metric on to the reporters. If it is a meter, the caller updates it. */
  public synchronized void add(Metric metric, String name, AbstractMetricGroup<?> group) {
    if (registered.size() < MOST_METRICS) {
      Registration one = new Registration(metric, name, group);
      registered.put(new Key(group, name), one);
      threads.forEach(thread -> thread.changed(one, true));
    } else if (!wasFull) {
      wasFull = true;
      log.warn(
          "the job has {} metrics on this agent, so {} and further ones are not reported; register"
              + " fewer",
          MOST_METRICS,
          name);
    }
  }

  @Override
  @SuppressWarnings("rawtypes") // as in Flink 1.20
  public void register(Metric metric, String name, AbstractMetricGroup group) {
    if (metric instanceof View view) {
      views.put(new Key(group, name), view);
    }
    add(metric, name, group);
  }

  @Override
  @SuppressWarnings("rawtypes") // as in Flink 1.20
  public synchronized void unregister(Metric metric, String name, AbstractMetricGroup group) {
    views.remove(new Key(group, name));
    Registration removed = registered.remove(new Key(group, name));
    if (removed != null) {
      threads.forEach(thread -> thread.changed(removed, false));
    }
  }

  private void close() {
    synchronized (JobReporters.class) {
      RUNNING.remove(id);
    }
    clock.shutdownNow();
    long deadline = System.nanoTime() + CLOSE_WITHIN.toNanos();
    try {
      var unused = clock.awaitTermination(CLOSE_WITHIN.toNanos() / 2, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      // The reporter for JMX would otherwise leave its beans, and the job's classes, in the JVM.
      List.copyOf(registered.values()).forEach(one -> unregister(one.metric, one.name, one.group));
    }
    threads.forEach(ReporterThread::beginClose);
    threads.forEach(thread -> thread.awaitClosed(deadline));
  }

  @Override
  public ScopeFormats getScopeFormats() {
    return scopes;
  }

  @Override
  public char getDelimiter() {
    return '.';
  }

  /** Returns 0, because Flink needs the number only for a cache of names. */
  @Override
  public int getNumberReporters() {
    return 0;
  }
}

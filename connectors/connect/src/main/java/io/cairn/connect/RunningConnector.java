package io.cairn.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceConnectorContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a source connector, and fetches new task configurations whenever the connector requests a
 * reconfiguration. Both operations may wait for a server, so they run on a separate thread. This
 * class is thread-safe.
 */
final class RunningConnector implements SourceConnectorContext {
  private static final Logger log = LoggerFactory.getLogger(RunningConnector.class);

  private final Connector described;
  private final SourceConnector connector;
  private final Map<String, String> settings;
  private final Offsets offsets;
  private final Failures failures;
  private final int maxTasks;
  private final ConnectorMetrics metrics = new ConnectorMetrics();
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final Semaphore requests = new Semaphore(1);
  private final AtomicReference<@Nullable TaskConfigs> taskConfigs = new AtomicReference<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private final Outage outage;
  private final Thread thread;
  private boolean started;

  /** The tasks that the connector wants to run: their class, and the settings of each. */
  record TaskConfigs(String taskClass, List<Map<String, String>> tasks) {}

  RunningConnector(Connector described, Map<String, String> settings, Offsets offsets)
      throws IOException {
    this.described = described;
    this.connector = Settings.instantiate(described.type(), SourceConnector.class, "the connector");
    this.settings = settings;
    this.offsets = offsets;
    this.failures = described.failures(settings);
    this.maxTasks = Integer.parseInt(settings.getOrDefault("tasks.max", "1").strip());
    this.outage = new Outage(described.describe(), failures, stopping);
    this.thread = Polling.thread(this::run, described.toString());
  }

  /**
   * Returns whether each of the connector's tasks is wrapped in a {@link PostgresTask}. If so, that
   * wrapper validates the settings, and this class does not.
   */
  boolean readsPostgres() {
    return described.type().equals(DebeziumSettings.POSTGRES)
        && ReplicationSlot.canBeReached(settings);
  }

  /** Lets the connector validate its settings. The connector may contact its server for this. */
  void validate() throws IOException {
    Settings.validate(connector, settings, failures);
  }

  void begin() {
    if (described.isDebezium()) {
      DebeziumSettings.versionWarning(String.valueOf(connector.version())).ifPresent(log::warn);
    }
    thread.start();
  }

  private void run() {
    try {
      connector.initialize(this);
      while (true) {
        requests.acquire();
        requests.drainPermits();
        if (stopping.getCount() == 0) {
          return;
        }
        configureTasks();
      }
      // takeTaskConfigs() reports every kind of failure to the thread that runs the Cairn source.
    } catch (Throwable e) {
      failure.compareAndSet(null, e);
    } finally {
      if (started) {
        stopConnector();
      }
    }
  }

  private void configureTasks() throws IOException, InterruptedException {
    try {
      if (!started) {
        start();
      }
      List<Map<String, String>> tasks = List.copyOf(connector.taskConfigs(maxTasks));
      taskConfigs.set(new TaskConfigs(connector.taskClass().getName(), tasks));
      outage.end();
    } catch (RuntimeException e) {
      if (!Failures.isTransient(e)) {
        throw e;
      }
      outage.failed(e);
      requests.release();
    }
  }

  private void start() throws IOException {
    if (!readsPostgres()) {
      validate();
    }
    try {
      connector.start(settings);
    } catch (RuntimeException e) {
      stopConnector();
      throw e;
    }
    started = true;
  }

  private void stopConnector() {
    try {
      connector.stop();
    } catch (RuntimeException e) {
      log.warn("{} did not stop cleanly: {}", described, failures.describe(e));
    }
  }

  /**
   * Returns the task configurations if there are new ones since the last call, and otherwise null.
   *
   * @throws IOException if the connector has failed
   */
  @Nullable TaskConfigs takeTaskConfigs() throws IOException {
    Throwable why = failure.get();
    if (why != null) {
      throw failures.failure(described + " has failed", why);
    }
    return taskConfigs.getAndSet(null);
  }

  Optional<String> trouble() {
    return outage.trouble();
  }

  /**
   * Asks the connector to stop, and waits for at most the given time. A connector that is still
   * starting is stopped when its {@code start} returns.
   */
  void stop(Duration most) throws InterruptedException {
    stopping.countDown();
    requests.release();
    thread.join(most.toMillis());
    thread.interrupt();
  }

  @Override
  public void requestTaskReconfiguration() {
    requests.release();
  }

  @Override
  public void raiseError(Exception e) {
    failure.compareAndSet(null, e);
  }

  @Override
  public PluginMetrics pluginMetrics() {
    return metrics;
  }

  @Override
  public OffsetStorageReader offsetStorageReader() {
    return offsets;
  }
}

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
 * Starts a source connector, and has it divide its input among tasks whenever it asks to. Both may
 * wait for a server, so they happen on a thread of its own. Any thread may call.
 */
final class RunningConnector implements SourceConnectorContext {
  private static final Logger log = LoggerFactory.getLogger(RunningConnector.class);

  private final Connector described;
  private final SourceConnector connector;
  private final Map<String, String> settings;
  private final Offsets offsets;
  private final Failures failures;
  private final int mostTasks;
  private final Figures figures = new Figures();
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final Semaphore requests = new Semaphore(1);
  private final AtomicReference<@Nullable Division> division = new AtomicReference<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private final Outage outage;
  private final Thread thread;
  private boolean started;

  /** The tasks that the connector wants, each by its settings. */
  record Division(String taskClass, List<Map<String, String>> tasks) {}

  RunningConnector(Connector described, Map<String, String> settings, Offsets offsets)
      throws IOException {
    this.described = described;
    this.connector = Settings.made(described.type(), SourceConnector.class, "the connector");
    this.settings = settings;
    this.offsets = offsets;
    this.failures = described.failures(settings);
    this.mostTasks = Integer.parseInt(settings.getOrDefault("tasks.max", "1").strip());
    this.outage = new Outage(described.describe(), failures, stopping);
    this.thread = Polling.thread(this::run, described.toString());
  }

  /** Whether its tasks are run by a {@link PostgresTask}, which also validates the settings. */
  boolean readsPostgres() {
    return described.type().equals(DebeziumSettings.POSTGRES)
        && ReplicationSlot.canBeReached(settings);
  }

  /** Has the connector judge its settings, for which it may ask its server. */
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
        divide();
      }
    } catch (Throwable e) { // whatever it is, the task's thread hears of it
      failure.compareAndSet(null, e);
    } finally {
      if (started) {
        stopConnector();
      }
    }
  }

  private void divide() throws IOException, InterruptedException {
    try {
      if (!started) {
        start();
      }
      List<Map<String, String>> tasks = List.copyOf(connector.taskConfigs(mostTasks));
      division.set(new Division(connector.taskClass().getName(), tasks));
      outage.end();
    } catch (RuntimeException e) {
      if (!Failures.passes(e)) {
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
      log.warn("{} does not stop well: {}", described, failures.describe(e));
    }
  }

  /**
   * The division of the input, if there is a new one.
   *
   * @throws IOException if the connector has failed
   */
  @Nullable Division takeDivision() throws IOException {
    Throwable why = failure.get();
    if (why != null) {
      throw failures.failure(described + " has failed", why);
    }
    return division.getAndSet(null);
  }

  Optional<String> trouble() {
    return outage.trouble();
  }

  /** Stops the connector, once its start has returned, and waits for so long at most. */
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
    return figures;
  }

  @Override
  public OffsetStorageReader offsetStorageReader() {
    return offsets;
  }
}

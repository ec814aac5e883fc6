package io.cairn.connect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkConnectorContext;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jspecify.annotations.Nullable;

/** A connector that writes, with the one task of an instance. Of the thread that delivers. */
final class Writer {
  private final SinkConnector connector;
  private final SinkTask task;
  private final Transforms<SinkRecord> transforms;
  private final Context context;

  /** Behind the last record that it was given, by partition. */
  private final Map<TopicPartition, OffsetAndMetadata> given = new HashMap<>();

  private Writer(
      SinkConnector connector, SinkTask task, Transforms<SinkRecord> transforms, Context context) {
    this.connector = connector;
    this.task = task;
    this.transforms = transforms;
    this.context = context;
  }

  /** What the task is told, and asks for. */
  private static final class Context implements SinkTaskContext, SinkConnectorContext {
    private final Map<String, String> configs;
    private final Figures figures = new Figures();
    private final Set<TopicPartition> assignment = new HashSet<>();

    /** Records before these offsets it has already. */
    private final Map<TopicPartition, Long> known = new ConcurrentHashMap<>();

    private volatile @Nullable Exception failure;
    private volatile long pauseMillis = -1;

    Context(Map<String, String> configs) {
      this.configs = configs;
    }

    @Override
    public Map<String, String> configs() {
      return configs;
    }

    @Override
    public void offset(Map<TopicPartition, Long> offsets) {
      known.putAll(offsets);
    }

    @Override
    public void offset(TopicPartition partition, long offset) {
      known.put(partition, offset);
    }

    @Override
    public void timeout(long timeoutMillis) {
      pauseMillis = timeoutMillis;
    }

    @Override
    public Set<TopicPartition> assignment() {
      return Set.copyOf(assignment);
    }

    /** It is given records when their checkpoint is complete, and waits for none. */
    @Override
    public void pause(TopicPartition... partitions) {}

    @Override
    public void resume(TopicPartition... partitions) {}

    /** Each checkpoint does. */
    @Override
    public void requestCommit() {}

    @Override
    public PluginMetrics pluginMetrics() {
      return figures;
    }

    /** There is one task for each instance, whatever it would like. */
    @Override
    public void requestTaskReconfiguration() {}

    @Override
    public void raiseError(Exception e) {
      failure = e;
    }
  }

  /** Starts it. */
  static Writer start(
      io.cairn.connect.Connector called,
      Map<String, String> settings,
      int instance,
      int parallelism)
      throws IOException {
    SinkConnector connector = Settings.made(called.type(), SinkConnector.class, "the connector");
    Settings.validate(connector, called.toString(), settings);
    try {
      connector.initialize(new Context(settings));
      connector.start(settings);
      List<Map<String, String>> tasks = connector.taskConfigs(parallelism);
      if (tasks.isEmpty()) {
        throw new IOException(called + " has no task");
      }
      Map<String, String> own = new HashMap<>(tasks.get(instance % tasks.size()));
      own.putIfAbsent(SinkTask.TOPICS_CONFIG, settings.get(SinkTask.TOPICS_CONFIG));
      SinkTask task = Settings.made(connector.taskClass().getName(), SinkTask.class, "the task");
      Context context = new Context(own);
      task.initialize(context);
      task.start(own);
      return new Writer(connector, task, Transforms.of(settings), context);
    } catch (ConnectException | ConfigException e) {
      throw new IOException(called + " cannot start: " + e.getMessage(), e);
    }
  }

  /** Gives it some records, but for those that it says it has. */
  void put(List<SinkRecord> records) throws IOException {
    List<SinkRecord> fresh = new ArrayList<>();
    for (SinkRecord record : records) {
      TopicPartition partition = new TopicPartition(record.topic(), record.kafkaPartition());
      if (context.assignment.add(partition)) {
        task.open(List.of(partition));
      }
      given.put(partition, new OffsetAndMetadata(record.kafkaOffset() + 1));
      SinkRecord changed =
          record.kafkaOffset() < context.known.getOrDefault(partition, 0L)
              ? null
              : transforms.apply(record);
      if (changed != null) {
        fresh.add(changed);
      }
    }
    task.put(fresh);
    check();
  }

  private void check() throws IOException {
    Exception why = context.failure;
    if (why != null) {
      throw new IOException("the connector has failed: " + why.getMessage(), why);
    }
  }

  /** Whether all that it was given is where others see it. */
  boolean flush() throws IOException {
    Map<TopicPartition, OffsetAndMetadata> written = task.preCommit(new HashMap<>(given));
    // Some write only when they are given more. Others tell only then that they have failed, as
    // Debezium's for JDBC does, and what they have just answered is wrong.
    task.put(List.of());
    check();
    for (Map.Entry<TopicPartition, OffsetAndMetadata> one : given.entrySet()) {
      OffsetAndMetadata upTo = written == null ? null : written.get(one.getKey());
      if (upTo == null || upTo.offset() < one.getValue().offset()) {
        return false;
      }
    }
    given.clear();
    return true;
  }

  /** How long it wants to be left alone. */
  long pauseMillis(long usual) {
    long asked = context.pauseMillis;
    context.pauseMillis = -1;
    return asked < 0 ? usual : asked;
  }

  void stop() {
    try {
      task.close(List.copyOf(context.assignment));
    } finally {
      task.stop();
      connector.stop();
      transforms.close();
    }
  }
}

package io.cairn.connect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running Kafka Connect sink connector, together with its single task. Each instance of a Cairn
 * sink has its own writer. The connector's exceptions pass through unchanged, and {@link
 * SinkSession} classifies them. Only the thread that delivers the sink's output may use this class.
 */
final class Writer {
  private static final Logger log = LoggerFactory.getLogger(Writer.class);

  private final SinkConnector connector;
  private final SinkTask task;
  private final Transforms<SinkRecord> transforms;
  private final ConnectSinkContext context;

  /**
   * For each partition with unflushed records, the offset after the last record that the task
   * received.
   */
  private final Map<TopicPartition, OffsetAndMetadata> given = new HashMap<>();

  /**
   * For every partition, the offset after the last record that the task received. Kafka Connect
   * passes all of these to {@code preCommit}.
   */
  private final Map<TopicPartition, OffsetAndMetadata> current = new HashMap<>();

  /**
   * For each partition, the offset that the task has asked to resume from. The task already has all
   * earlier records.
   */
  private final Map<TopicPartition, Long> known = new HashMap<>();

  private boolean reportsOffsets;

  private Writer(
      SinkConnector connector,
      SinkTask task,
      Transforms<SinkRecord> transforms,
      ConnectSinkContext context) {
    this.connector = connector;
    this.task = task;
    this.transforms = transforms;
    this.context = context;
  }

  /**
   * Starts the connector and its task.
   *
   * @throws IOException if the job's jar or the settings are wrong
   */
  static Writer start(
      Connector described, Map<String, String> settings, int instance, int parallelism)
      throws IOException {
    SinkConnector connector =
        Settings.instantiate(described.type(), SinkConnector.class, "the connector");
    Settings.validate(connector, settings, described.failures(settings));
    Transforms<SinkRecord> transforms = Transforms.of(settings);
    ConnectSinkContext context = new ConnectSinkContext();
    @Nullable SinkTask task = null;
    try {
      connector.initialize(context);
      connector.start(settings);
      List<Map<String, String>> tasks = connector.taskConfigs(parallelism);
      if (tasks.isEmpty()) {
        throw new RetriableException(described + " has no task");
      }
      Map<String, String> own = new HashMap<>(tasks.get(instance % tasks.size()));
      own.putIfAbsent(SinkTask.TOPICS_CONFIG, settings.get(SinkTask.TOPICS_CONFIG));
      context.configure(own);
      task = Settings.instantiate(connector.taskClass().getName(), SinkTask.class, "the task");
      task.initialize(context);
      task.start(own);
      return new Writer(connector, task, transforms, context);
    } catch (IOException | RuntimeException e) {
      if (task != null) {
        quietly(task::stop);
      }
      quietly(connector::stop);
      transforms.close();
      throw e;
    }
  }

  /**
   * Opens a partition if it is new. Returns the offset from which the task wants to receive
   * records, because it already has all earlier ones.
   */
  long open(TopicPartition partition) {
    if (context.assign(partition)) {
      task.open(List.of(partition));
      noteRequest(partition);
    }
    return known.getOrDefault(partition, 0L);
  }

  /**
   * Passes records to the task, except those that the task says it already has.
   *
   * @throws IOException if the task asks to be sent records that it has already received, which
   *     means that it has dropped them
   */
  void put(List<SinkRecord> records) throws IOException {
    List<SinkRecord> fresh = new ArrayList<>();
    Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
    for (SinkRecord record : records) {
      TopicPartition partition = new TopicPartition(record.topic(), record.kafkaPartition());
      long from = open(partition);
      if (context.isPaused(partition)) {
        task.put(List.of()); // Some tasks resume a paused partition only from within put.
        check();
        throw new RetriableException("the connector has paused its input");
      }
      ends.put(partition, new OffsetAndMetadata(record.kafkaOffset() + 1));
      SinkRecord changed = record.kafkaOffset() < from ? null : transformed(record);
      if (changed != null) {
        fresh.add(changed);
      }
    }
    task.put(fresh);
    given.putAll(ends);
    current.putAll(ends);
    check();
  }

  private @Nullable SinkRecord transformed(SinkRecord record) {
    try {
      return transforms.apply(record);
    } catch (RuntimeException e) {
      throw Failures.isTransient(e) ? e : new DataException("a transform has failed", e);
    }
  }

  private void check() throws IOException {
    Exception why = context.failure();
    if (why != null) {
      throw new RaisedException(why);
    }
    for (TopicPartition partition : context.assignment()) {
      if (noteRequest(partition)) {
        throw new IOException("the connector asks again for records that it has already received");
      }
    }
  }

  /**
   * Wraps an error that the connector has raised from one of its own threads. It ends this writer.
   */
  static final class RaisedException extends ConnectException {
    private static final long serialVersionUID = 1L;

    RaisedException(Exception cause) {
      super(cause);
    }
  }

  /**
   * Takes note of any offset that the task has requested. Returns whether the task wants to receive
   * unflushed records again.
   */
  private boolean noteRequest(TopicPartition partition) {
    Long offset = context.takeRequestedOffset(partition);
    if (offset == null) {
      return false;
    }
    known.put(partition, offset);
    OffsetAndMetadata end = given.get(partition);
    return end != null && offset < end.offset();
  }

  /**
   * Flushes the task, and returns whether all records that it received are visible in the external
   * system.
   */
  boolean flush() throws IOException {
    Map<TopicPartition, OffsetAndMetadata> written = task.preCommit(new HashMap<>(current));
    reportsOffsets |= written != null && !written.isEmpty();
    // This empty put is needed for two reasons. Some tasks write their buffer only when put is
    // called again. Others, such as Debezium's JDBC sink, report a failed write only in the next
    // put. So the result of preCommit cannot be trusted until this call has succeeded.
    task.put(List.of());
    check();
    for (Map.Entry<TopicPartition, OffsetAndMetadata> one : given.entrySet()) {
      long end = one.getValue().offset();
      OffsetAndMetadata upTo = written == null ? null : written.get(one.getKey());
      if (known.getOrDefault(one.getKey(), 0L) < end && (upTo == null || upTo.offset() < end)) {
        return false;
      }
    }
    given.clear();
    return true;
  }

  /** Returns whether the task has ever reported how far it has written. */
  boolean reportsOffsets() {
    return reportsOffsets;
  }

  /** Returns the pause that the task has requested before the next retry, or else {@code usual}. */
  long pauseMillis(long usual) {
    return context.takePauseMillis(usual);
  }

  /**
   * Stops the task and the connector. Failures are only logged, because all unflushed records are
   * delivered again.
   */
  void stop() {
    quietly(() -> task.close(List.copyOf(context.assignment())));
    quietly(task::stop);
    quietly(connector::stop);
    transforms.close();
  }

  private static void quietly(Runnable stop) {
    try {
      stop.run();
    } catch (RuntimeException e) {
      log.warn("a sink connector did not stop cleanly", Failures.traceOf(e));
    }
  }
}

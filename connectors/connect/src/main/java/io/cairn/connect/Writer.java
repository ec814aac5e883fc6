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
 * A connector that writes, with the one task of an instance. Of the thread that delivers. What the
 * connector throws passes through as it is; {@link ConnectStore} classifies it.
 */
final class Writer {
  private static final Logger log = LoggerFactory.getLogger(Writer.class);

  private final SinkConnector connector;
  private final SinkTask task;
  private final Transforms<SinkRecord> transforms;
  private final ConnectSinkContext context;

  /** Behind the last record that it was given since it has written all, by partition. */
  private final Map<TopicPartition, OffsetAndMetadata> given = new HashMap<>();

  /** Behind the last record that it was ever given. Connect tells it these for every partition. */
  private final Map<TopicPartition, OffsetAndMetadata> current = new HashMap<>();

  /** Records before these offsets it has already. */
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
   * Starts it.
   *
   * @throws IOException if the job's jar or the settings are wrong
   */
  static Writer start(Connector called, Map<String, String> settings, int instance, int parallelism)
      throws IOException {
    SinkConnector connector = Settings.made(called.type(), SinkConnector.class, "the connector");
    Settings.validate(connector, settings, called.failures(settings));
    Transforms<SinkRecord> transforms = Transforms.of(settings);
    ConnectSinkContext context = new ConnectSinkContext();
    @Nullable SinkTask task = null;
    try {
      connector.initialize(context);
      connector.start(settings);
      List<Map<String, String>> tasks = connector.taskConfigs(parallelism);
      if (tasks.isEmpty()) {
        throw new RetriableException(called + " has no task");
      }
      Map<String, String> own = new HashMap<>(tasks.get(instance % tasks.size()));
      own.putIfAbsent(SinkTask.TOPICS_CONFIG, settings.get(SinkTask.TOPICS_CONFIG));
      context.configure(own);
      task = Settings.made(connector.taskClass().getName(), SinkTask.class, "the task");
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

  /** Opens a partition if it is new, and returns the offset before which the task has all. */
  long open(TopicPartition partition) {
    if (context.assign(partition)) {
      task.open(List.of(partition));
      noteRequest(partition);
    }
    return known.getOrDefault(partition, 0L);
  }

  /**
   * Gives it some records, but for those that it says it has.
   *
   * @throws IOException if it has dropped records that it was given, and wants them again
   */
  void put(List<SinkRecord> records) throws IOException {
    List<SinkRecord> fresh = new ArrayList<>();
    Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
    for (SinkRecord record : records) {
      TopicPartition partition = new TopicPartition(record.topic(), record.kafkaPartition());
      long from = open(partition);
      if (context.isPaused(partition)) {
        task.put(List.of()); // some resume only within a call
        check();
        throw new RetriableException("it has paused its input");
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
      throw Failures.passes(e) ? e : new DataException("a transform has failed", e);
    }
  }

  private void check() throws IOException {
    Exception why = context.failure();
    if (why != null) {
      throw new RaisedException(why);
    }
    for (TopicPartition partition : context.assignment()) {
      if (noteRequest(partition)) {
        throw new IOException("it asks for records again that it was given");
      }
    }
  }

  /** An error that the connector has raised from a thread of its own. It ends this writer. */
  static final class RaisedException extends ConnectException {
    private static final long serialVersionUID = 1L;

    RaisedException(Exception cause) {
      super(cause);
    }
  }

  /** Returns whether the task wants to go back before the end of what it has not written yet. */
  private boolean noteRequest(TopicPartition partition) {
    Long offset = context.takeRequestedOffset(partition);
    if (offset == null) {
      return false;
    }
    known.put(partition, offset);
    OffsetAndMetadata end = given.get(partition);
    return end != null && offset < end.offset();
  }

  /** Whether all that it was given is where others see it. */
  boolean flush() throws IOException {
    Map<TopicPartition, OffsetAndMetadata> written = task.preCommit(new HashMap<>(current));
    reportsOffsets |= written != null && !written.isEmpty();
    // Some write only when they are given more. Others tell only then that they have failed, as
    // Debezium's for JDBC does, and what they have just answered is wrong.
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

  /** Whether the task has ever said how far it has written. */
  boolean reportsOffsets() {
    return reportsOffsets;
  }

  /** How long it wants to be left alone. */
  long pauseMillis(long usual) {
    return context.takePauseMillis(usual);
  }

  /** All that it has not written is given anew, so it does not matter if it fails now. */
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
      log.warn("a sink connector does not stop well", Failures.traceOf(e));
    }
  }
}

package io.cairn.connect;

import io.cairn.api.BadRecordException;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.OperatorState;
import io.cairn.api.Preflight;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.api.outbox.OutboxStore;
import io.cairn.api.outbox.RefusedRecordsException;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the records of an outbox to the task of a Kafka Connect sink connector. An outbox holds
 * a sink's output until its checkpoint is complete.
 *
 * <p>A connector cannot store how far the outbox has been delivered. So after a failure, the
 * connector may receive records that it already has. Those records come with the same offsets and
 * in the same order as before.
 *
 * <p>A connector does not report which record it refuses, and may not fail until it is flushed.
 * After such a failure, this store searches for the record. During the search, it flushes after
 * every batch, and writes the records of a failing batch one by one.
 *
 * <p>The thread that runs the Cairn sink assigns the offsets. The outbox's delivery thread does
 * everything else.
 */
final class ConnectStore<T extends Record> implements OutboxStore<Map.Entry<Place, T>>, Preflight {
  /**
   * The maximum number of records that are passed to the connector's task in one call. Kafka
   * Connect has the same default.
   */
  private static final int MAX_RECORDS = 500;

  /**
   * How long a connector may keep asking for a call to be retried. A longer delay counts as an
   * outage, and the records are delivered again.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Connector connector;
  private final String topic;
  private final StructForm<T> form;
  private final Duration timeout;
  private final Numbering numbering = new Numbering();
  private volatile @Nullable SinkSession session;

  /**
   * Whether the store is searching for a refused record. The search ends with the next successful
   * flush.
   */
  private boolean searching;

  /** For each partition, the offset after the last record that the search has written. */
  private final Map<Integer, Long> searched = new HashMap<>();

  /** A record with its index in the batch that the outbox has passed in. */
  private record Indexed(int index, SinkRecord record) {}

  ConnectStore(Connector connector, String topic, StructForm<T> form) {
    this(connector, topic, form, TIMEOUT);
  }

  ConnectStore(Connector connector, String topic, StructForm<T> form, Duration timeout) {
    this.connector = connector;
    this.topic = topic;
    this.form = form;
    this.timeout = timeout;
  }

  Serializer<Map.Entry<Place, T>> serializer() {
    return Serializers.pairOf(Serializers.records(Place.class), Serializers.records(form.type()));
  }

  /**
   * Assigns the next offset to a record. Only the thread that runs the Cairn sink may call this
   * method.
   */
  Map.Entry<Place, T> numbered(T record) {
    return Map.entry(numbering.next(System.currentTimeMillis()), record);
  }

  @Override
  public boolean keepsMarks() {
    return false;
  }

  @Override
  public BadRecordPolicy badRecordPolicy() {
    return connector.policy().orElse(BadRecordPolicy.fail());
  }

  @Override
  public boolean hasChosenPolicy() {
    return connector.policy().isPresent();
  }

  @Override
  public String textOf(Map.Entry<Place, T> record) {
    return record.getValue().toString();
  }

  @Override
  public String describe() {
    return connector.describe();
  }

  @Override
  public void preflight(TaskContext context) throws Exception {
    Settings.preflight(connector, SinkConnector.class, settings(context));
  }

  @Override
  public void open(TaskContext context) throws IOException {
    OperatorState<Numbering.Next> kept =
        context.operatorState(
            "connect-places", Numbering.SERIALIZER, OperatorState.Redistribution.UNION);
    Place first =
        numbering.open(kept, context.instance(), context.parallelism(), System.currentTimeMillis());
    session =
        new SinkSession(
            connector,
            settings(context),
            context.instance(),
            context.parallelism(),
            first,
            timeout);
  }

  private Map<String, String> settings(TaskContext context) throws IOException {
    Map<String, String> settings = connector.settings(context.operatorId());
    settings.put("topics", topic);
    return settings;
  }

  private SinkSession session() {
    SinkSession open = session;
    if (open == null) {
      throw new IllegalStateException("open was not called");
    }
    return open;
  }

  @Override
  public OptionalLong takeOver(String outbox) throws Exception {
    session().restart(); // The outbox delivers again whatever the connector had not flushed.
    return OptionalLong.empty();
  }

  @Override
  public void write(String outbox, long batch, Iterable<Map.Entry<Place, T>> records)
      throws Exception {
    List<Indexed> some = new ArrayList<>();
    int index = -1;
    for (Map.Entry<Place, T> one : records) {
      index++;
      Place place = one.getKey();
      if (searching && place.offset() < searched.getOrDefault(place.partition(), 0L)) {
        continue;
      }
      try {
        some.add(new Indexed(index, record(place, one.getValue())));
      } catch (BadRecordException e) {
        put(some);
        throw refusal(index, String.valueOf(e.getMessage()), e.toString());
      } catch (RuntimeException e) { // For example, a decimal has too many digits.
        put(some);
        throw refusal(index, "the record does not fit its Kafka Connect schema", e.toString());
      }
      if (some.size() == MAX_RECORDS) {
        put(some);
        some = new ArrayList<>();
      }
    }
    put(some);
  }

  private SinkRecord record(Place place, T record) {
    return new SinkRecord(
        topic,
        place.partition(),
        form.key(),
        form.keyOf(record),
        form.schema(),
        form.value(record),
        place.offset(),
        place.millis(),
        TimestampType.CREATE_TIME);
  }

  private void put(List<Indexed> records) throws Exception {
    if (!searching) {
      try {
        session().put(records.stream().map(Indexed::record).toList());
      } catch (SinkSession.RefusedException e) {
        throw beginSearch(e);
      }
      return;
    }
    try {
      writeAtOnce(records);
    } catch (SinkSession.RefusedException ofSome) {
      session().restart();
      for (Indexed one : records) {
        try {
          writeAtOnce(List.of(one));
        } catch (SinkSession.RefusedException e) {
          throw refusal(one.index(), connector + " refuses it with " + e.getMessage(), e.detail());
        }
      }
    }
  }

  private void writeAtOnce(List<Indexed> records) throws Exception {
    session().put(records.stream().map(Indexed::record).toList());
    session().flush();
    records.forEach(
        one -> searched.put(one.record().kafkaPartition(), one.record().kafkaOffset() + 1));
  }

  /**
   * Starts the search for a refused record. The returned exception makes the outbox repeat its
   * delivery, beginning after the last successful flush.
   */
  private IOException beginSearch(SinkSession.RefusedException why) {
    searching = true;
    return new IOException(
        connector + " refuses a record with " + why.getMessage() + "; looking for that record");
  }

  private static RefusedRecordsException refusal(int index, String reason, String detail) {
    return new RefusedRecordsException(List.of(new Refusal(index, reason, detail)));
  }

  @Override
  public void flush() throws Exception {
    try {
      session().flush();
    } catch (SinkSession.RefusedException e) {
      throw beginSearch(e);
    }
    searching = false;
    searched.clear();
  }

  @Override
  public void close() {
    SinkSession open = session;
    if (open != null) {
      open.close();
    }
  }
}

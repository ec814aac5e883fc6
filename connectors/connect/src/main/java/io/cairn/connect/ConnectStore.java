package io.cairn.connect;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.OperatorState;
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
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Gives records to the task of a connector that writes, each with an offset that it keeps whatever
 * fails. The connector keeps no marks, so after a failure it may be given records again that it
 * has: with the same offsets, in the same order.
 *
 * <p>A connector does not say which record it refuses, and may only fail when it is asked to flush.
 * After such a failure the store searches: it has each batch flushed at once, and gives the records
 * of a batch that fails one by one.
 *
 * <p>The task's thread gives records their places; the one that delivers does the rest.
 */
final class ConnectStore<T extends Record> implements OutboxStore<Map.Entry<Place, T>> {
  /** Kafka gives a connector 500 at a time, if nothing is said. */
  private static final int MOST_RECORDS = 500;

  /** Then it counts as an outage, and the records are given anew. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Connector connector;
  private final String topic;
  private final StructForm<T> form;
  private final Duration patience;
  private final Numbering numbering = new Numbering();
  private volatile @Nullable SinkSession session;

  /** Whether a record has been refused since all that waited was last written. */
  private boolean searching;

  /** Behind the last record that the search has had written, by partition. */
  private final Map<Integer, Long> searched = new HashMap<>();

  /** A record with its index among those that the outbox has given. */
  private record Indexed(int index, SinkRecord record) {}

  ConnectStore(Connector connector, String topic, StructForm<T> form) {
    this(connector, topic, form, PATIENCE);
  }

  ConnectStore(Connector connector, String topic, StructForm<T> form, Duration patience) {
    this.connector = connector;
    this.topic = topic;
    this.form = form;
    this.patience = patience;
  }

  Serializer<Map.Entry<Place, T>> serializer() {
    return Serializers.pairOf(Serializers.records(Place.class), Serializers.records(form.type()));
  }

  /** A record with its place. Of the task's thread. */
  Map.Entry<Place, T> numbered(T record) {
    return Map.entry(numbering.next(System.currentTimeMillis()), record);
  }

  @Override
  public boolean keepsMarks() {
    return false;
  }

  @Override
  public BadRecordPolicy badRecordPolicy() {
    return connector.policy();
  }

  @Override
  public String describe() {
    return connector.describe();
  }

  @Override
  public void open(TaskContext context) throws IOException {
    OperatorState<Numbering.Next> kept =
        context.operatorState(
            "connect-places", Numbering.SERIALIZER, OperatorState.Redistribution.UNION);
    Place first =
        numbering.open(kept, context.instance(), context.parallelism(), System.currentTimeMillis());
    Map<String, String> settings = connector.settings(context.operatorId());
    settings.put("topics", topic);
    session =
        new SinkSession(
            connector, settings, context.instance(), context.parallelism(), first, patience);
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
    session().restart(); // what it still holds comes again
    return OptionalLong.empty();
  }

  @Override
  public void write(String outbox, long part, Iterable<Map.Entry<Place, T>> records)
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
      } catch (RuntimeException e) { // such as a decimal with too many digits
        put(some);
        throw refusal(index, "it does not fit its schema in Connect", e.toString());
      }
      if (some.size() == MOST_RECORDS) {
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

  /** The outbox answers this by giving all records since the last flush again. */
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

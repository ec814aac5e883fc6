package io.cairn.connect;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskList;
import io.cairn.api.outbox.OutboxStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives records to the task of a connector that writes, each with an offset that it keeps whatever
 * fails. The connector keeps no marks, so after a failure it may be given records again that it
 * has: with the same offsets, in the same order.
 *
 * <p>The task's thread gives them their places; the one that delivers does the rest.
 */
final class ConnectStore<T extends Record> implements OutboxStore<Map.Entry<Place, T>> {
  private static final Logger log = LoggerFactory.getLogger(ConnectStore.class);

  /** Kafka gives a connector 500 at a time, if nothing is said. */
  private static final int MOST_RECORDS = 500;

  private static final long AGAIN_MILLIS = 1_000;

  /** Then it counts as an outage, and the records are given anew. */
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Connector connector;
  private final String topic;
  private final StructForm<T> form;
  private final Numbering numbering = new Numbering();
  private @Nullable Opened opened;
  private volatile @Nullable Writer writer;
  private volatile boolean closed;

  private record Opened(Map<String, String> settings, int instance, int parallelism) {}

  ConnectStore(Connector connector, String topic, StructForm<T> form) {
    this.connector = connector;
    this.topic = topic;
    this.form = form;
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
  public void open(TaskContext context) throws IOException {
    TaskList<Numbering.Next> kept =
        context.taskList("connect-places", Numbering.SERIALIZER, TaskList.Sharing.TO_ALL);
    numbering.open(kept, context.instance(), context.parallelism());
    Map<String, String> settings = connector.settings(context.operatorId());
    settings.put("topics", topic);
    opened = new Opened(settings, context.instance(), context.parallelism());
  }

  @Override
  public OptionalLong takeOver(String outbox) throws Exception {
    Opened open = opened;
    if (open == null) {
      throw new IllegalStateException("open was not called");
    }
    end(); // what it still holds comes again
    return withOwnClasses(
        () -> {
          writer = Writer.start(connector, open.settings(), open.instance(), open.parallelism());
          return OptionalLong.empty();
        });
  }

  /** Connectors look for drivers and the like where the thread says, which is not the job's own. */
  private static <R> R withOwnClasses(Callable<R> work) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(ConnectStore.class.getClassLoader());
    try {
      return work.call();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private Writer writer() throws IOException {
    Writer now = writer;
    if (now == null || closed) {
      throw new IOException(connector + " is closed");
    }
    return now;
  }

  @Override
  public void write(String outbox, long part, Iterable<Map.Entry<Place, T>> records)
      throws Exception {
    List<SinkRecord> some = new ArrayList<>();
    for (Map.Entry<Place, T> one : records) {
      some.add(record(one.getKey(), one.getValue()));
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

  private void put(List<SinkRecord> records) throws Exception {
    patiently(
        () -> {
          writer().put(records);
          return true;
        });
  }

  @Override
  public void flush() throws Exception {
    patiently(() -> writer().flush());
  }

  /** Does something that the connector may put off, until it says that it is done. */
  private void patiently(Callable<Boolean> step) throws Exception {
    long since = System.nanoTime();
    String why = "it holds records back; tell it by its settings to write them sooner";
    while (System.nanoTime() - since < PATIENCE_NANOS) {
      try {
        if (withOwnClasses(step)) {
          return;
        }
      } catch (RetriableException e) {
        why = String.valueOf(e.getMessage());
      }
      Thread.sleep(writer().pauseMillis(AGAIN_MILLIS));
    }
    throw new IOException(connector + " has not written for a minute: " + why);
  }

  private void end() {
    Writer before = writer;
    writer = null;
    try {
      if (before != null) {
        before.stop();
      }
    } catch (RuntimeException e) { // all that it has not written is given anew
      log.warn("{} does not stop well: {}", connector, e.toString());
    }
  }

  @Override
  public void close() {
    closed = true;
    end();
  }
}

package io.cairn.benchmarks.sqlcluster;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.cairn.examples.nexmark.Auction;
import io.cairn.examples.nexmark.Bid;
import io.cairn.examples.nexmark.Event;
import io.cairn.examples.nexmark.Events;
import io.cairn.examples.nexmark.Person;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** The topics of one run: Nexmark's events as JSON, and the job's output. */
final class EventTopic implements AutoCloseable {
  private static final int PARTITIONS = 2;
  private static final JsonFactory JSON = new JsonFactory();
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

  private final String broker;
  private final String name;
  private final Events events;
  private final Admin admin;
  private final KafkaProducer<byte[], byte[]> producer;
  private long written;
  private volatile @Nullable Exception failure;

  EventTopic(String broker, String name, long perSecond)
      throws ExecutionException, InterruptedException {
    this.broker = broker;
    this.name = name;
    this.events = new Events(perSecond);
    Map<String, Object> settings =
        new HashMap<>(Map.of("bootstrap.servers", broker, "batch.size", 256 << 10, "linger.ms", 5));
    // A new partition may refuse the first batch and accept the second, and the first is then lost.
    settings.put("max.in.flight.requests.per.connection", 1);
    admin = Admin.create(Map.of("bootstrap.servers", broker));
    producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    admin
        .createTopics(
            topics().stream().map(topic -> new NewTopic(topic, PARTITIONS, (short) 1)).toList())
        .all()
        .get();
  }

  private List<String> topics() {
    return List.of(name, name + "-out");
  }

  /** Returns the options of the table of events. The name is also that of the consumer group. */
  String sourceOptions() {
    return """
        'connector' = 'kafka', 'properties.bootstrap.servers' = '%s', 'topic' = '%2$s',
        'properties.group.id' = '%2$s', 'scan.startup.mode' = 'earliest-offset',
        'format' = 'json'"""
        .formatted(broker, name);
  }

  String sinkOptions(boolean updates) {
    return """
        'connector' = 'kafka', 'properties.bootstrap.servers' = '%s', 'topic' = '%2$s-out',
        'format' = '%3$s', 'sink.delivery-guarantee' = 'exactly-once',
        'sink.transactional-id-prefix' = '%2$s', 'properties.transaction.timeout.ms' = '900000',
        'properties.batch.size' = '262144'"""
        .formatted(broker, name, updates ? "debezium-json" : "json");
  }

  long written() {
    return written;
  }

  /** Appends the next events, until the topic has this many. */
  void fillTo(long count) throws IOException {
    for (; written < count; written++) {
      var unused =
          producer.send(
              new ProducerRecord<>(
                  name, (int) (written % PARTITIONS), null, json(events.event(written))),
              (sent, failed) -> failure = failed == null ? failure : failed);
    }
    producer.flush();
    if (failure != null) {
      throw new IOException("an event did not reach the topic " + name, failure);
    }
  }

  /**
   * Returns how many events are in the job's last completed checkpoint, whose output is committed.
   */
  long committed() throws ExecutionException, InterruptedException {
    return admin
        .listConsumerGroupOffsets(name)
        .partitionsToOffsetAndMetadata()
        .get()
        .values()
        .stream()
        .mapToLong(OffsetAndMetadata::offset)
        .sum();
  }

  private static byte[] json(Event event) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
    try (JsonGenerator out = JSON.createGenerator(bytes)) {
      out.writeStartObject();
      out.writeStringField("ts", time(event.at()));
      if (event.bid().isPresent()) {
        Bid bid = event.bid().get();
        row(
            out,
            2,
            "bid",
            "auction",
            bid.auction(),
            "bidder",
            bid.bidder(),
            "price",
            bid.price(),
            "channel",
            bid.channel(),
            "url",
            bid.url(),
            "extra",
            bid.extra());
      } else if (event.auction().isPresent()) {
        write(out, event.auction().get());
      } else {
        write(out, event.person().orElseThrow());
      }
      out.writeEndObject();
    }
    return bytes.toByteArray();
  }

  private static void write(JsonGenerator out, Auction one) throws IOException {

    row(
        out,
        1,
        "auction",
        "id",
        one.id(),
        "item",
        one.item(),
        "description",
        one.description(),
        "initial_bid",
        one.initialBid(),
        "reserve",
        one.reserve(),
        "expires",
        time(one.expires()),
        "seller",
        one.seller(),
        "category",
        one.category());
  }

  private static void write(JsonGenerator out, Person one) throws IOException {

    row(
        out,
        0,
        "person",
        "id",
        one.id(),
        "name",
        one.name(),
        "email",
        one.email(),
        "credit_card",
        one.creditCard(),
        "city",
        one.city(),
        "state",
        one.state());
  }

  private static void row(JsonGenerator out, int kind, String name, Object... namesAndValues)
      throws IOException {
    out.writeNumberField("kind", kind);
    out.writeObjectFieldStart(name);
    for (int i = 0; i < namesAndValues.length; i += 2) {
      out.writeObjectField((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    out.writeEndObject();
  }

  private static String time(long millis) {
    return TIME.format(Instant.ofEpochMilli(millis));
  }

  @Override
  public void close() {
    producer.close();
    var unused = admin.deleteTopics(topics());
    admin.close();
  }
}

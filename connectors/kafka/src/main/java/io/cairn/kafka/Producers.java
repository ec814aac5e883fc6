package io.cairn.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates the Kafka producers of sinks, and converts messages to producer records. */
final class Producers {
  /** The transaction timeout. Consumers may be blocked for this long if a writer crashes. */
  private static final int TRANSACTION_MILLIS = 15_000;

  /** How long a call of the producer may block. The caller decides whether to try again. */
  private static final int BLOCKED_MILLIS = 10_000;

  /**
   * How long a transactional producer waits for a batch to fill. A commit sends the batch without
   * waiting.
   */
  private static final int FULL_BATCHES_MILLIS = 20;

  private static final int ANSWER_MILLIS = 15_000;
  private static final int DELIVERY_MILLIS = 30_000;
  private static final int BATCH_BYTES = 128 << 10;
  private static final int BUFFER_BYTES = 16 << 20;

  private Producers() {}

  /** Returns a producer that sends each message at once, without transactions. */
  static Producer<byte[], byte[]> plain(Kafka kafka) throws IOException {
    return open(kafka.settings(defaults(0, 1)));
  }

  /**
   * Returns a transactional producer for an outbox, which is the named queue of one sink instance's
   * output.
   *
   * @param patience the factor by which all timeouts of the producer are multiplied
   */
  static Producer<byte[], byte[]> transactional(Kafka kafka, String outbox, int patience)
      throws IOException {
    Map<String, Object> own = defaults(FULL_BATCHES_MILLIS, patience);
    own.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_MILLIS * patience);
    Map<String, Object> settings = kafka.settings(own);
    settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, kafka.transactionalId(outbox));
    return open(settings);
  }

  private static Map<String, Object> defaults(int lingerMillis, int patience) {
    Map<String, Object> own = new HashMap<>();
    own.put(ProducerConfig.ACKS_CONFIG, "all");
    own.put(ProducerConfig.LINGER_MS_CONFIG, lingerMillis);
    own.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
    own.put(ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES);
    own.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, BLOCKED_MILLIS * patience);
    own.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, ANSWER_MILLIS * patience);
    own.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_MILLIS * patience);
    return own;
  }

  private static Producer<byte[], byte[]> open(Map<String, Object> settings) {
    return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  /** Returns the value of one of the producer's own metrics, or 0 or NaN if it has no value. */
  static double metric(Producer<byte[], byte[]> producer, String name) {
    return producer.metrics().entrySet().stream()
        .filter(metric -> metric.getKey().name().equals(name))
        .mapToDouble(metric -> metric.getValue().metricValue() instanceof Double value ? value : 0)
        .findFirst()
        .orElse(0);
  }

  /** Closes a producer and drops all unsent messages. */
  static void close(Producer<byte[], byte[]> producer) {
    try {
      producer.close(Duration.ZERO);
    } catch (InterruptException e) {
      // A stopping task is interrupted. The producer is closed anyway, and the interrupt flag stays
      // set.
    }
  }

  static ProducerRecord<byte[], byte[]> record(Message message) {
    List<Header> headers = new ArrayList<>(message.headers().size());
    for (Map.Entry<String, byte[]> header : message.headers()) {
      headers.add(new RecordHeader(header.getKey(), header.getValue()));
    }
    return new ProducerRecord<>(
        message.topic(),
        message.partition() == Message.ANY ? null : message.partition(),
        message.millis() == Message.NOW ? null : message.millis(),
        message.key(),
        message.value(),
        headers.isEmpty() ? null : headers);
  }
}

package io.cairn.kafka;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Producers of Kafka, what they are given, and what their failures mean. */
final class Producers {
  /** Others' readers may have to wait as long for a transaction whose writer has died. */
  private static final int TRANSACTION_MILLIS = 15_000;

  /** Trying again is up to who calls. */
  private static final int BLOCKED_MILLIS = 10_000;

  /** A batch waits so long until it is full; a commit sends it at once. */
  private static final int FULL_BATCHES_MILLIS = 20;

  private static final int ANSWER_MILLIS = 15_000;
  private static final int DELIVERY_MILLIS = 30_000;
  private static final int BATCH_BYTES = 128 << 10;
  private static final int BUFFER_BYTES = 16 << 20;

  /** What no repetition mends. */
  private static final List<Class<? extends ApiException>> FINAL =
      List.of(
          ProducerFencedException.class,
          AuthorizationException.class,
          RecordTooLargeException.class,
          InvalidTopicException.class,
          InvalidConfigurationException.class,
          UnsupportedVersionException.class);

  private Producers() {}

  static Producer<byte[], byte[]> open(Kafka kafka, Map<String, Object> more) throws IOException {
    Map<String, Object> own = new HashMap<>(more);
    own.put(ProducerConfig.ACKS_CONFIG, "all");
    own.putIfAbsent(ProducerConfig.LINGER_MS_CONFIG, 0);
    own.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
    own.put(ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES);
    own.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, BLOCKED_MILLIS);
    own.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, ANSWER_MILLIS);
    own.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_MILLIS);
    return new KafkaProducer<>(
        kafka.settings(own), new ByteArraySerializer(), new ByteArraySerializer());
  }

  static Producer<byte[], byte[]> transactional(Kafka kafka, String id) throws IOException {
    return open(
        kafka,
        Map.of(
            ProducerConfig.TRANSACTIONAL_ID_CONFIG,
            id,
            ProducerConfig.TRANSACTION_TIMEOUT_CONFIG,
            TRANSACTION_MILLIS,
            ProducerConfig.LINGER_MS_CONFIG,
            FULL_BATCHES_MILLIS));
  }

  /** Gives up what it has not sent. */
  static void close(Producer<byte[], byte[]> producer) {
    try {
      producer.close(Duration.ZERO);
    } catch (InterruptException e) {
      // A task that is told to stop is interrupted. It stays so, and the producer is closed.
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

  /** A failure as a sink tells it: an {@link IOException} if it may pass. */
  static Exception told(Kafka kafka, RuntimeException thrown) {
    if (thrown instanceof InterruptException) {
      return new InterruptedIOException("interrupted while writing to " + kafka);
    }
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      Throwable one = cause;
      if (FINAL.stream().anyMatch(kind -> kind.isInstance(one))) {
        return new IllegalStateException(kafka + " refuses: " + cause.getMessage(), thrown);
      }
    }
    return new IOException(kafka + " does not take messages: " + thrown.getMessage(), thrown);
  }
}

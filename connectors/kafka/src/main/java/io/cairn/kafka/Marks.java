package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * What of each outbox is in Kafka: a message for each transaction, in a topic that is compacted, so
 * that the newest of each outbox stays. Offsets of a consumer group would not do: brokers forget
 * them after a week. Of one thread.
 */
final class Marks {
  /** Has one partition. */
  static final String TOPIC = "cairn-outbox-marks";

  private static final TopicPartition PLACE = new TopicPartition(TOPIC, 0);
  private static final long PATIENCE_SECONDS = 30;

  /** The end of the last transaction holds no message, so the broker would wait for one. */
  private static final int ANSWER_WITHIN_MILLIS = 10;

  /** Only segments that are ended are compacted, and whoever restores reads the rest. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          TopicConfig.CLEANUP_POLICY_CONFIG,
          TopicConfig.CLEANUP_POLICY_COMPACT,
          TopicConfig.SEGMENT_BYTES_CONFIG,
          "" + (4 << 20),
          TopicConfig.MIN_CLEANABLE_DIRTY_RATIO_CONFIG,
          "0.1");

  private final Kafka kafka;
  private boolean prepared;

  Marks(Kafka kafka) {
    this.kafka = kafka;
  }

  static ProducerRecord<byte[], byte[]> mark(String outbox, long part) {
    byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(part).array();
    return new ProducerRecord<>(TOPIC, 0, outbox.getBytes(UTF_8), value);
  }

  /** Makes the topic, if nobody has. */
  void prepare() throws IOException, InterruptedException {
    if (prepared) {
      return;
    }
    try (Admin admin = Admin.create(kafka.settings(Map.of()))) {
      if (!answer(admin.listTopics().names()).contains(TOPIC)) {
        NewTopic topic = new NewTopic(TOPIC, Optional.of(1), Optional.empty()).configs(SETTINGS);
        answer(admin.createTopics(List.of(topic)).all());
      }
    } catch (IOException e) {
      if (!(e.getCause() instanceof TopicExistsException)) {
        throw e;
      }
    }
    prepared = true;
  }

  private <T> T answer(KafkaFuture<T> future) throws IOException, InterruptedException {
    try {
      return future.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IOException(
          "%s does not give the topic %s, which exactly-once output needs: %s"
              .formatted(kafka, TOPIC, e.getCause()),
          e.getCause());
    } catch (TimeoutException e) {
      throw new IOException(kafka + " does not answer", e);
    }
  }

  /**
   * The newest committed marks of these outboxes, if they have any. A reader of committed messages
   * gets no further than to the first transaction that anybody has open, so where the marks end is
   * asked for without regard to them, and then waited for.
   */
  Map<String, Long> read(Set<String> outboxes) throws IOException, InterruptedException {
    long end;
    try (Admin admin = Admin.create(kafka.settings(Map.of()))) {
      ListOffsetsOptions all = new ListOffsetsOptions(IsolationLevel.READ_UNCOMMITTED);
      end =
          answer(admin.listOffsets(Map.of(PLACE, OffsetSpec.latest()), all).partitionResult(PLACE))
              .offset();
    }
    Map<String, Long> newest = new HashMap<>();
    try (Consumer<byte[], byte[]> consumer = committedReader(kafka)) {
      consumer.assign(List.of(PLACE));
      consumer.seekToBeginning(List.of(PLACE));
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
      while (consumer.position(PLACE) < end) {
        for (ConsumerRecord<byte[], byte[]> mark : consumer.poll(Duration.ofMillis(100))) {
          String outbox = new String(mark.key(), UTF_8);
          if (outboxes.contains(outbox)) {
            newest.put(outbox, ByteBuffer.wrap(mark.value()).getLong());
          }
        }
        if (System.nanoTime() > deadline) {
          throw new IOException(
              "somebody keeps a transaction open in topic %s of %s".formatted(TOPIC, kafka));
        }
      }
    }
    return newest;
  }

  /** One that reads what is committed, from the beginning. */
  static Consumer<byte[], byte[]> committedReader(Kafka kafka) throws IOException {
    Map<String, Object> own =
        Map.of(
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            "read_committed",
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            false,
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
            ANSWER_WITHIN_MILLIS,
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            "earliest");
    // Whatever the job says for its input: the mark of an aborted transaction would lose output.
    Map<String, Object> settings = kafka.settings(Map.of());
    settings.putAll(own);
    return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }
}

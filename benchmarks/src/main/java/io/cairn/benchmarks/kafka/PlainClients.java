package io.cairn.benchmarks.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Reads and writes topics with Kafka's own clients, tuned for throughput. Their rates are the
 * baseline of the Kafka benchmark.
 */
final class PlainClients {
  static final int MESSAGE_BYTES = 100;
  private static final int IN_TRANSACTION = 200_000;
  private static final double NANOS = 1e9;

  private final Map<String, Object> brokers;

  PlainClients(String address) {
    this.brokers = Map.of("bootstrap.servers", address);
  }

  void make(String topic, int partitions) throws Exception {
    try (Admin admin = Admin.create(brokers)) {
      admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
    }
  }

  void remove(List<String> topics) throws Exception {
    try (Admin admin = Admin.create(brokers)) {
      admin.deleteTopics(topics).all().get();
    }
  }

  Map<String, Object> with(Map<String, Object> more) {
    Map<String, Object> settings = new HashMap<>(brokers);
    settings.putAll(more);
    return settings;
  }

  /** Writes messages in transactions and returns the rate in messages per second. */
  double produce(String topic, int messages) {
    Map<String, Object> settings =
        with(Map.of("transactional.id", topic, "batch.size", 128 << 10, "linger.ms", 5));
    byte[] value = new byte[MESSAGE_BYTES];
    try (Producer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.initTransactions();
      long begun = System.nanoTime();
      for (int i = 0; i < messages; i++) {
        if (i % IN_TRANSACTION == 0) {
          if (i > 0) {
            producer.commitTransaction();
          }
          producer.beginTransaction();
        }
        var unused = producer.send(new ProducerRecord<>(topic, value));
      }
      producer.commitTransaction();
      return messages * NANOS / (System.nanoTime() - begun);
    }
  }

  /** Reads committed messages and returns the rate in messages per second. */
  double consume(String topic, int messages) {
    Map<String, Object> settings =
        with(Map.of("isolation.level", "read_committed", "max.poll.records", 4_096));
    try (Consumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      List<TopicPartition> all =
          consumer.partitionsFor(topic).stream()
              .map(one -> new TopicPartition(topic, one.partition()))
              .toList();
      consumer.assign(all);
      consumer.seekToBeginning(all);
      long begun = 0;
      for (int read = 0; read < messages; ) {
        read += consumer.poll(Duration.ofMillis(100)).count();
        begun = begun == 0 && read > 0 ? System.nanoTime() : begun;
      }
      return messages * NANOS / (System.nanoTime() - begun);
    }
  }
}

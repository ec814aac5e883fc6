package io.cairn.kafka;

import io.cairn.servers.KafkaServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** What others do with topics, with Kafka's clients alone. Of the test's thread. */
final class Topics implements AutoCloseable {
  private final Map<String, Object> brokers;
  private final Admin admin;
  private final Consumer<String, String> consumer;

  Topics(KafkaServer server) {
    brokers = Map.of("bootstrap.servers", server.address());
    admin = Admin.create(brokers);
    Map<String, Object> settings = new HashMap<>(brokers);
    settings.put("isolation.level", "read_committed");
    settings.put("fetch.max.wait.ms", 10);
    consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  void make(String name, int partitions) throws Exception {
    admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get();
  }

  Admin admin() {
    return admin;
  }

  /** In a transaction that is committed, or aborted. */
  void write(ProducerRecord<byte[], byte[]> message, boolean commit) {
    Map<String, Object> settings = new HashMap<>(brokers);
    settings.put("transactional.id", UUID.randomUUID().toString());
    try (Producer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      var unused = producer.send(message);
      producer.flush();
      if (commit) {
        producer.commitTransaction();
      } else {
        producer.abortTransaction();
      }
    }
  }

  /** The sum of the offsets that a group has, or -1. */
  long readBy(String group) throws Exception {
    var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    return offsets.isEmpty() ? -1 : offsets.values().stream().mapToLong(one -> one.offset()).sum();
  }

  Producer<String, String> producer() {
    Map<String, Object> settings = new HashMap<>(brokers);
    settings.put("enable.idempotence", false);
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  void write(String topic, List<String> values) {
    try (Producer<String, String> producer = producer()) {
      for (int i = 0; i < values.size(); i++) {
        var unused = producer.send(new ProducerRecord<>(topic, "" + i, values.get(i)));
      }
      producer.flush();
    }
  }

  /**
   * All that a reader of committed messages sees. A transaction that is just being committed is
   * waited for: its end is in the topic a moment after the writer has its answer.
   */
  List<String> committed(String topic) throws Exception {
    Map<TopicPartition, Long> ends = ends(topic);
    consumer.assign(ends.keySet());
    consumer.seekToBeginning(ends.keySet());
    List<String> values = new ArrayList<>();
    while (ends.keySet().stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
      for (ConsumerRecord<String, String> message : consumer.poll(Duration.ofMillis(20))) {
        values.add(message.value());
      }
    }
    return values;
  }

  private Map<TopicPartition, Long> ends(String topic) throws Exception {
    Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
    admin
        .describeTopics(List.of(topic))
        .allTopicNames()
        .get()
        .get(topic)
        .partitions()
        .forEach(p -> asked.put(new TopicPartition(topic, p.partition()), OffsetSpec.latest()));
    Map<TopicPartition, Long> ends = new HashMap<>();
    admin.listOffsets(asked).all().get().forEach((p, found) -> ends.put(p, found.offset()));
    return ends;
  }

  /** How many offsets are taken, those of transactions' ends too. */
  long size(String topic) throws Exception {
    return ends(topic).values().stream().mapToLong(end -> end).sum();
  }

  /**
   * Describes the open transactions of some topics, and what the transaction coordinator knows of
   * their producers. If the broker does not answer, the text says so.
   */
  String transactions(List<String> names) throws Exception {
    StringBuilder said = new StringBuilder();
    try (SinkAdmin connection = new SinkAdmin(Kafka.at("" + brokers.get("bootstrap.servers")))) {
      TransactionAdmin transactions = new TransactionAdmin(connection);
      List<TopicPartition> partitions = new ArrayList<>();
      for (TopicDescription topic : transactions.topics(names)) {
        topic
            .partitions()
            .forEach(p -> partitions.add(new TopicPartition(topic.name(), p.partition())));
      }
      for (TransactionAdmin.Open open : transactions.openIn(partitions)) {
        said.append("open in ").append(open).append(": ").append(open.producer());
        Optional<String> id = transactions.idOf(open.producer().producerId());
        if (id.isPresent()) {
          said.append(" of ").append(id.get()).append(": ").append(transactions.describe(id.get()));
        }
        said.append('\n');
      }
    } catch (IOException | KafkaException e) {
      said.append("the transactions are unknown: ").append(e).append('\n');
    }
    return said.toString();
  }

  @Override
  public void close() {
    consumer.close();
    admin.close();
  }
}

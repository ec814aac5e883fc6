package io.cairn.servers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates, writes and reads topics with Kafka's own clients. This class is thread-safe. */
public final class KafkaTopics implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration READ_BOUND = Duration.ofMinutes(2);

  private final Admin admin;
  private final KafkaProducer<String, String> producer;
  private final KafkaConsumer<String, String> consumer;

  public KafkaTopics(KafkaServer server) {
    Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", server.address()));
    admin = Admin.create(settings);
    producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    settings.put("isolation.level", "read_committed");
    settings.put("fetch.max.wait.ms", 10);
    consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  public void create(String topic, int partitions) throws ExecutionException, InterruptedException {
    admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
  }

  /** Writes a message whose key is its value, and returns when the broker has it. */
  public void write(String topic, String value) throws ExecutionException, InterruptedException {
    producer.send(new ProducerRecord<>(topic, value, value)).get();
  }

  /** Returns the committed values, after the transactions that are open now have ended. */
  public synchronized List<String> committed(String topic)
      throws ExecutionException, InterruptedException, TimeoutException {
    Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();
    consumer
        .partitionsFor(topic)
        .forEach(
            one -> partitions.put(new TopicPartition(topic, one.partition()), OffsetSpec.latest()));
    var ends = admin.listOffsets(partitions).all().get().entrySet();
    consumer.assign(partitions.keySet());
    consumer.seekToBeginning(partitions.keySet());
    List<String> values = new ArrayList<>();
    long begun = System.nanoTime();
    while (ends.stream()
        .anyMatch(end -> consumer.position(end.getKey()) < end.getValue().offset())) {
      if (System.nanoTime() - begun > READ_BOUND.toNanos()) {
        throw new TimeoutException("a transaction stays open in the topic " + topic);
      }
      consumer.poll(POLL).forEach(message -> values.add(message.value()));
    }
    return values;
  }

  @Override
  public synchronized void close() {
    consumer.close();
    producer.close();
    admin.close();
  }
}

package io.cairn.chaos.faults.servers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads the committed messages of some partitions with an ordinary Kafka consumer, and keeps them
 * in memory. This class is thread-safe.
 */
final class TopicReader implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration BOUND = Duration.ofMinutes(1);

  private final KafkaConsumer<String, String> consumer;
  private final Map<String, List<String>> byTopic = new HashMap<>();

  TopicReader(String broker, List<TopicPartition> partitions) {
    consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers", broker,
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest",
                "max.poll.records", "100000",
                "fetch.max.wait.ms", "100"),
            new StringDeserializer(),
            new StringDeserializer());
    consumer.assign(partitions);
  }

  /** Polls once and returns how many messages of a topic have been read so far. */
  synchronized int count(String topic) {
    poll();
    return messages(topic).size();
  }

  /** Reads up to the current end offsets and returns all committed messages of a topic. */
  synchronized List<String> all(String topic) {
    long deadline = System.nanoTime() + BOUND.toNanos();
    for (var end : consumer.endOffsets(consumer.assignment(), BOUND).entrySet()) {
      while (consumer.position(end.getKey(), BOUND) < end.getValue()) {
        if (System.nanoTime() - deadline > 0) {
          throw new TimeoutException(end.getKey() + " was not read to its end");
        }
        poll();
      }
    }
    return List.copyOf(messages(topic));
  }

  private void poll() {
    ConsumerRecords<String, String> records = consumer.poll(POLL);
    records.forEach(record -> messages(record.topic()).add(record.value()));
  }

  private List<String> messages(String topic) {
    return byTopic.computeIfAbsent(topic, name -> new ArrayList<>());
  }

  @Override
  public synchronized void close() {
    consumer.close();
  }
}

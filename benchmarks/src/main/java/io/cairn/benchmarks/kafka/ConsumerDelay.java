package io.cairn.benchmarks.kafka;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures how long a job's open transactions delay other users of a topic.
 *
 * <p>The job writes to the topic in transactions. A second producer writes to the same topic
 * without transactions. A {@code read_committed} consumer measures how long the second producer's
 * messages take to arrive. The consumer can tell the messages apart, because only those of the
 * second producer have a key.
 */
final class ConsumerDelay {
  private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private final Thread writer;
  private final Thread reader;
  private volatile boolean ended;
  private volatile long mostNanos;

  /** For a number n, holds the time at which the consumer had read n of the job's messages. */
  private final NavigableMap<Long, Long> ownAtNanos = new ConcurrentSkipListMap<>();

  /** Starts the second producer and the consumer. */
  ConsumerDelay(PlainClients plain, String topic) {
    writer = new Thread(() -> write(plain, topic), "other-writer");
    reader = new Thread(() -> read(plain, topic), "other-reader");
    writer.start();
    reader.start();
  }

  private void write(PlainClients plain, String topic) {
    try (Producer<byte[], byte[]> producer =
        new KafkaProducer<>(
            plain.with(Map.of()), new ByteArraySerializer(), new ByteArraySerializer())) {
      while (!ended) {
        byte[] now = ByteBuffer.allocate(Long.BYTES).putLong(System.nanoTime()).array();
        var unused = producer.send(new ProducerRecord<>(topic, new byte[] {1}, now));
        LockSupport.parkNanos(EVERY_NANOS);
      }
    }
  }

  private void read(PlainClients plain, String topic) {
    try (Consumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            plain.with(Map.of("isolation.level", "read_committed")),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      List<TopicPartition> only = List.of(new TopicPartition(topic, 0));
      consumer.assign(only);
      consumer.seekToBeginning(only);
      long own = 0;
      while (!ended) {
        for (ConsumerRecord<byte[], byte[]> message : consumer.poll(Duration.ofMillis(100))) {
          if (message.key() != null) {
            long waited = System.nanoTime() - ByteBuffer.wrap(message.value()).getLong();
            mostNanos = Math.max(mostNanos, waited);
          } else {
            own++;
          }
        }
        ownAtNanos.putIfAbsent(own, System.nanoTime());
      }
    }
  }

  /**
   * Stops the producer and the consumer, and returns the longest delay of the producer's messages.
   */
  double mostMillis() throws InterruptedException {
    ended = true;
    writer.join();
    reader.join();
    return mostNanos / 1e6;
  }

  /**
   * Returns the longest time from a checkpoint's completion until the consumer had read all
   * messages of that checkpoint.
   *
   * @param completedAtNanos each checkpoint's completion time, keyed by the number of messages that
   *     the job had written before the checkpoint
   */
  double mostMillisAfter(Map<Long, Long> completedAtNanos) {
    long most = 0;
    for (Map.Entry<Long, Long> checkpoint : completedAtNanos.entrySet()) {
      Map.Entry<Long, Long> read = ownAtNanos.ceilingEntry(checkpoint.getKey());
      // The consumer was stopped when the job ended, possibly just before it read the last
      // messages.
      long until = read == null ? System.nanoTime() : read.getValue();
      most = Math.max(most, until - checkpoint.getValue());
    }
    return completedAtNanos.isEmpty() ? Double.NaN : most / 1e6;
  }
}

package io.cairn.demo.kafka;

import io.cairn.demo.kafka.Totals.Total;
import io.cairn.formats.MessageForm;
import io.cairn.formats.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads the output of the demo's job, which is a new running total for each order that a customer
 * places. The reader is an ordinary Kafka consumer with {@code isolation.level=read_committed}. It
 * checks that each total arrives exactly once and in sequence. Only one thread may use an instance.
 */
final class Reader implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMillis(50);

  private final Consumer<byte[], byte[]> consumer;
  private final MessageForm<Total> form = Messages.json(Total.class).get();
  private final Map<String, Total> last = new TreeMap<>();
  private final List<String> wrong = new ArrayList<>();
  private final AtomicLong arrived = new AtomicLong();

  Reader(String brokers, int partitions) {
    consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", brokers, "isolation.level", "read_committed"),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    List<TopicPartition> all = new ArrayList<>();
    for (int partition = 0; partition < partitions; partition++) {
      all.add(new TopicPartition("totals", partition));
    }
    consumer.assign(all);
    consumer.seekToBeginning(all);
  }

  /** Reads the totals that have arrived, and waits a moment if there are none. */
  void read() throws Exception {
    for (ConsumerRecord<byte[], byte[]> message : consumer.poll(PATIENCE)) {
      Total total = form.read(message.value());
      Total before = last.put(total.customer(), total);
      long expected = before == null ? 1 : before.orders() + 1;
      if (total.orders() != expected) {
        wrong.add("%s, where order %d was expected".formatted(total, expected));
      }
      arrived.incrementAndGet();
    }
  }

  /** Returns how many totals have been read since the start. Any thread may call this method. */
  long arrived() {
    return arrived.get();
  }

  /** Returns the latest total of each customer. */
  Map<String, Total> last() {
    return last;
  }

  /**
   * Returns a description of each total that was a duplicate, or that arrived after a gap in its
   * customer's sequence.
   */
  List<String> wrong() {
    return wrong;
  }

  @Override
  public void close() {
    consumer.close();
  }
}

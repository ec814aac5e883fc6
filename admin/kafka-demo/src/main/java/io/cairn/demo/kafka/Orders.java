package io.cairn.demo.kafka;

import io.cairn.demo.kafka.Totals.Order;
import io.cairn.demo.kafka.Totals.Total;
import io.cairn.formats.MessageForm;
import io.cairn.formats.Messages;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes about 2,000 random purchase orders per second to Kafka, as the input of the demo's job. It
 * also adds up each customer's orders, so that the demo can check the totals that the job computes.
 */
final class Orders implements AutoCloseable {
  private static final int CUSTOMERS = 100;
  private static final int AT_ONCE = 20;

  private final Producer<String, byte[]> producer;
  private final Map<String, Total> spent = new TreeMap<>();
  private final AtomicLong written = new AtomicLong();
  private final Thread thread = new Thread(this::write, "orders");
  private volatile boolean ended;
  private volatile String failure = "";

  Orders(String brokers) {
    // The producer is idempotent by default, so the broker's death does not duplicate an order.
    producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", brokers),
            new StringSerializer(),
            new ByteArraySerializer());
    thread.start();
  }

  private void write() {
    Random random = new Random(1);
    MessageForm<Order> form = Messages.json(Order.class).get();
    try {
      while (!ended) {
        for (int i = 0; i < AT_ONCE; i++) {
          Order order = new Order("c" + random.nextInt(CUSTOMERS), 1 + random.nextInt(9_999));
          var unused =
              producer.send(
                  new ProducerRecord<>("orders", order.customer(), form.write(order)),
                  (sent, failed) -> failure = failed == null ? failure : failed.toString());
          Total before = spent.getOrDefault(order.customer(), new Total(order.customer(), 0, 0));
          spent.put(
              order.customer(),
              new Total(order.customer(), before.orders() + 1, before.cents() + order.cents()));
          written.incrementAndGet();
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
      }
      producer.flush();
    } catch (IOException | RuntimeException e) {
      failure = e.toString();
    }
  }

  long written() {
    return written.get();
  }

  /** Stops writing, and returns the expected final total of each customer. */
  Map<String, Total> end() throws IOException, InterruptedException {
    ended = true;
    thread.join();
    if (!failure.isEmpty()) {
      throw new IOException("the orders could not be written: " + failure);
    }
    return spent;
  }

  @Override
  public void close() {
    ended = true;
    producer.close();
  }
}

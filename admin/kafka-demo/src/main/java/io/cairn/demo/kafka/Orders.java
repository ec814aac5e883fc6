package io.cairn.demo.kafka;

import io.cairn.demo.kafka.Totals.Order;
import io.cairn.demo.kafka.Totals.Total;
import io.cairn.formats.MessageForm;
import io.cairn.formats.Messages;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes about 2,000 random purchase orders per second to Kafka, as the input of the demo's job. It
 * also adds up each customer's orders, so that the demo can check the totals that the job computes.
 * The orders go on until {@link #end} is called.
 */
final class Orders implements AutoCloseable {
  private static final int CUSTOMERS = 100;
  private static final int AT_ONCE = 20;

  /**
   * The most orders that may wait for their totals, which is ten seconds of input. Without a limit,
   * a job on a slow machine would fall behind further and further.
   */
  private static final int MAX_BACKLOG = 20_000;

  private final LongSupplier answered;
  private final Producer<String, byte[]> producer;
  private final Map<String, Total> spent = new TreeMap<>();
  private final AtomicLong written = new AtomicLong();
  private final Thread thread = new Thread(this::write, "orders");
  private volatile boolean ended;
  private volatile String failure = "";

  /**
   * Starts writing.
   *
   * @param answered supplies the number of totals that have arrived
   */
  Orders(String brokers, LongSupplier answered) {
    this.answered = answered;
    // The producer is idempotent by default, so the broker's death does not duplicate an order.
    // It waits for the broker without a limit, because the demo decides when to give up.
    producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                brokers,
                "delivery.timeout.ms",
                Integer.MAX_VALUE,
                "max.block.ms",
                Integer.MAX_VALUE),
            new StringSerializer(),
            new ByteArraySerializer());
    thread.start();
  }

  private void write() {
    Random random = new Random(1);
    MessageForm<Order> form = Messages.json(Order.class).get();
    try {
      while (!ended) {
        for (int i = 0; i < AT_ONCE && written.get() - answered.getAsLong() < MAX_BACKLOG; i++) {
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
    } catch (IOException | RuntimeException e) {
      failure = e.toString();
    }
  }

  long written() {
    return written.get();
  }

  /** Throws if an order could not be written. */
  void requireWell() throws IOException {
    if (!failure.isEmpty()) {
      throw new IOException("the orders could not be written: " + failure);
    }
  }

  /** Stops writing. The last orders may still be on their way to the broker. */
  void end() {
    ended = true;
  }

  boolean hasEnded() {
    return !thread.isAlive();
  }

  /** Returns the expected final total of each customer. Call it once {@link #hasEnded} holds. */
  Map<String, Total> expected() {
    return spent;
  }

  @Override
  public void close() {
    ended = true;
    producer.close(Duration.ZERO);
  }
}

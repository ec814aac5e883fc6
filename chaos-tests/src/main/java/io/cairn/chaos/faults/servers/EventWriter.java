package io.cairn.chaos.faults.servers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to Kafka in real time, slightly out of order, and records when the broker
 * acknowledged each one. The writer sends one batch of events in each tick, about five times a
 * second. Of the topic's four partitions, two are busy, one is idle most of the time, and one stays
 * empty. The writer has its own thread, and any thread may call its methods.
 */
public final class EventWriter implements AutoCloseable {
  /**
   * The number of keys. Each key gets an event in every tick. The job under test aggregates the
   * events by key in one-second windows, so it emits this many results per second.
   */
  public static final int KEYS = 20;

  private static final long TICK_MILLIS = 200;
  private static final int MAX_DISORDER_MILLIS = 1_000;
  private static final int BUSY_PARTITIONS = 2;

  /** The mostly idle partition gets an event in one out of this many ticks, or about every 30 s. */
  private static final int RARE_ONE_IN = 150;

  /**
   * The timeout is longer than any injected fault lasts, because the producer must not give up on
   * an event.
   */
  private static final String DELIVERY_TIMEOUT_MILLIS = "900000";

  /**
   * An event that Kafka has acknowledged.
   *
   * @param atMillis the event time
   * @param storedMillis when the writer saw the acknowledgement; the broker had stored the event by
   *     then
   */
  public record Sent(long number, String key, long atMillis, long storedMillis) {}

  private record Unconfirmed(long number, String key, long at, Future<RecordMetadata> answer) {}

  private final KafkaProducer<String, String> producer;
  private final Random random;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Queue<String> extraKeys = new ConcurrentLinkedQueue<>();
  private final Queue<Sent> sent = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Exception failure;
  private long next;

  EventWriter(String broker, long seed) {
    this.random = new Random(seed);
    this.producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers", broker,
                "client.id", FaultyKafka.HARNESS,
                "delivery.timeout.ms", DELIVERY_TIMEOUT_MILLIS,
                "max.block.ms", DELIVERY_TIMEOUT_MILLIS),
            new StringSerializer(),
            new StringSerializer());
  }

  /** Starts writing events. */
  public void start() {
    var unused = thread.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Adds one event with this key to the next tick. */
  public void add(String key) {
    extraKeys.add(key);
  }

  /**
   * Sends one batch and waits for its acknowledgements, so that events do not pile up while the
   * broker is down.
   */
  private void tick() {
    try {
      List<Unconfirmed> batch = new ArrayList<>();
      for (int i = 0; i < KEYS; i++) {
        batch.add(send("key-" + i, random.nextInt(BUSY_PARTITIONS)));
      }
      if (random.nextInt(RARE_ONE_IN) == 0) {
        batch.add(send("rare", BUSY_PARTITIONS));
      }
      for (String key = extraKeys.poll(); key != null; key = extraKeys.poll()) {
        batch.add(send(key, 0));
      }
      for (Unconfirmed event : batch) {
        event.answer().get();
        sent.add(new Sent(event.number(), event.key(), event.at(), System.currentTimeMillis()));
      }
    } catch (ExecutionException | RuntimeException e) {
      failure = e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Unconfirmed send(String key, int partition) {
    long number = next++;
    long at = System.currentTimeMillis() - random.nextInt(MAX_DISORDER_MILLIS);
    String json = "{\"number\":%d,\"item\":\"%s\",\"at\":%d}".formatted(number, key, at);
    return new Unconfirmed(
        number,
        key,
        at,
        producer.send(new ProducerRecord<>(FaultyKafka.EVENTS, partition, key, json)));
  }

  /**
   * Stops writing and returns all events.
   *
   * @throws IllegalStateException if Kafka has not acknowledged every event
   */
  public List<Sent> finish() throws InterruptedException {
    thread.shutdown();
    if (!thread.awaitTermination(2, TimeUnit.MINUTES) || failure != null) {
      throw new IllegalStateException("Kafka has not acknowledged every event: " + failure);
    }
    return List.copyOf(sent);
  }

  @Override
  public void close() {
    thread.shutdownNow();
    producer.close(Duration.ZERO);
  }
}

package io.cairn.benchmarks.commit;

import io.cairn.servers.KafkaServer;
import io.cairn.servers.KafkaTopics;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A broker, the producer of the job's updates, and a {@code read_committed} consumer of its output.
 * The consumer writes the lines that the job itself writes in a run without Kafka.
 */
final class KafkaEnds implements Closeable {
  /** One partition for each source task. The updates of a key stay in one, behind its filling. */
  private final int partitions;

  private final KafkaServer broker;
  private final ExecutorService threads = Executors.newFixedThreadPool(2);

  private volatile long batchMillis = 1;

  private KafkaEnds(KafkaServer broker, int partitions) {
    this.partitions = partitions;
    this.broker = broker;
  }

  /** Starts the broker, and creates the topics. */
  static KafkaEnds start(Path directory, int partitions) throws IOException, InterruptedException {
    KafkaServer broker = KafkaServer.start(Files.createDirectory(directory));
    try (KafkaTopics topics = new KafkaTopics(broker)) {
      topics.create("in", partitions);
      topics.create("out", 1);
      return new KafkaEnds(broker, partitions);
    } catch (ExecutionException e) {
      broker.close();
      throw new IOException("the topics could not be created", e);
    }
  }

  /** Lets the updates of so many milliseconds be due together, which spares the broker requests. */
  void batchEvery(long millis) {
    batchMillis = millis;
  }

  String address() {
    return broker.address();
  }

  /** Starts the producer and the consumer. If one of them fails, the samples stop arriving. */
  void begin(long keys, IntSupplier perSecond, Path samples) {
    threads.execute(() -> untilClosed(() -> produce(keys, perSecond)));
    threads.execute(() -> untilClosed(() -> consume(samples.resolve("consumer"))));
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private void untilClosed(Work work) {
    try {
      work.run();
    } catch (IOException | InterruptedException | RuntimeException e) {
      if (!threads.isShutdown()) {
        throw new IllegalStateException("a client of Kafka has failed", e);
      }
    }
  }

  private void produce(long keys, IntSupplier perSecond) throws InterruptedException {
    // A new partition may refuse the first batch and accept the second, and the first is then lost.
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", address(),
            "linger.ms", 1,
            "max.in.flight.requests.per.connection", 1);
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (long key = 0; key < keys; key++) {
        send(producer, key, -1);
      }
      SplittableRandom random = new SplittableRandom(1);
      for (double at = System.currentTimeMillis();
          !threads.isShutdown();
          at += 1e3 / perSecond.getAsInt()) {
        long due = (long) at / batchMillis * batchMillis;
        Thread.sleep(Math.max(0, due - System.currentTimeMillis()));
        send(producer, random.nextLong(keys), due);
      }
    }
  }

  private void send(KafkaProducer<String, String> producer, long key, long due) {
    var unused =
        producer.send(new ProducerRecord<>("in", (int) (key % partitions), null, key + " " + due));
  }

  private void consume(Path file) throws IOException {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", address(),
            "isolation.level", "read_committed",
            "auto.offset.reset", "earliest");
    try (Writer out = Files.newBufferedWriter(file);
        KafkaConsumer<String, String> consumer =
            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(new TopicPartition("out", 0)));
      while (!threads.isShutdown()) {
        Iterable<ConsumerRecord<String, String>> visible = consumer.poll(Duration.ofSeconds(1));
        long now = System.currentTimeMillis();
        for (ConsumerRecord<String, String> one : visible) {
          out.write(one.value() + " " + now + "\n");
        }
        out.flush();
      }
    }
  }

  /** Ends the clients before the broker. An interrupted client would go on connecting to it. */
  @Override
  public void close() throws IOException {
    threads.shutdown();
    try {
      var unused = threads.awaitTermination(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      threads.shutdownNow();
      broker.close();
    }
  }
}

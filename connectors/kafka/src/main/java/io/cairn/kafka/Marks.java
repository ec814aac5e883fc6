package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads and builds the marks that record how much output a sink has written to Kafka. An
 * exactly-once sink keeps its output in an outbox, and writes it in numbered batches, with one
 * transaction for each batch. The mark of an outbox is the number of the last batch that was
 * written.
 *
 * <p>Each transaction adds a mark to a compacted topic, so the newest mark of each outbox is kept.
 * Marks cannot be stored as the offsets of a consumer group, because brokers delete those offsets
 * after a week. This class is not thread-safe.
 */
final class Marks {
  /** The topic of the marks. Only its first partition is used. */
  static final String TOPIC = "cairn-outbox-marks";

  static final TopicPartition PLACE = new TopicPartition(TOPIC, 0);

  /**
   * Reading fails if it makes no progress for this long. The time is enough for the broker to abort
   * the open transaction of a crashed writer. Such a transaction times out after 15 s, and the
   * broker checks for timeouts every 10 s.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /**
   * The maximum time for which the broker may delay a fetch. Kafka's default would slow down every
   * read: the topic ends with a transaction's commit marker, and the broker would wait for a
   * message to follow it.
   */
  private static final int ANSWER_WITHIN_MILLIS = 10;

  /**
   * The maximum size of a fetch. It is small enough that, even under a quota of 10 KB/s, the broker
   * throttles the consumer for less than {@link #PATIENCE}.
   */
  private static final int FETCH_BYTES = 256 << 10;

  /** The number of offsets that are read first. They fit into one fetch. */
  private static final long FIRST_SPAN = 2_000;

  private final Kafka kafka;
  private final Duration patience;

  Marks(Kafka kafka) {
    this(kafka, PATIENCE);
  }

  /**
   * Creates a reader of the marks.
   *
   * @param patience the time without progress after which a read fails. The total time of a read
   *     has no limit.
   */
  Marks(Kafka kafka, Duration patience) {
    this.kafka = kafka;
    this.patience = patience;
  }

  static ProducerRecord<byte[], byte[]> mark(String outbox, long batch) {
    byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(batch).array();
    return new ProducerRecord<>(TOPIC, 0, outbox.getBytes(UTF_8), value);
  }

  /**
   * Returns the newest committed mark for each of the given outboxes, omitting those without a
   * mark. A {@code read_committed} consumer stops at the first open transaction of any writer, and
   * newer marks may follow that transaction. So this method asks for the topic's high watermark,
   * and waits until it has read that far.
   *
   * <p>The topic also holds an hour of the commit markers of all other sinks. It is therefore read
   * from its end, in ever longer ranges, until each outbox has been seen.
   */
  Map<String, Long> read(SinkAdmin admin, Set<String> outboxes)
      throws IOException, InterruptedException {
    Uuid id = topicId(admin);
    long end = admin.end(PLACE, IsolationLevel.READ_UNCOMMITTED);
    Map<String, Long> newest = new HashMap<>();
    Set<String> unseen = new HashSet<>(outboxes);
    try (Consumer<byte[], byte[]> consumer = committedReader(kafka)) {
      consumer.assign(List.of(PLACE));
      consumer.seekToBeginning(List.of(PLACE));
      long first = consumer.position(PLACE, patience);
      for (long span = FIRST_SPAN; end > first && !unseen.isEmpty(); span *= 2) {
        long from = Math.max(first, end - span);
        Set<String> wanted = Set.copyOf(unseen);
        readRange(
            admin,
            consumer,
            from,
            end,
            mark -> note(mark, wanted, newest).ifPresent(unseen::remove));
        end = from;
      }
    }
    if (!topicId(admin).equals(id)) { // A mark from the old topic may not have been the newest.
      throw new IOException(
          "topic %s of %s was replaced while it was read".formatted(TOPIC, kafka));
    }
    return newest;
  }

  /** Reads the committed messages from one offset up to another, and perhaps some later ones. */
  private void readRange(
      SinkAdmin admin,
      Consumer<byte[], byte[]> consumer,
      long from,
      long end,
      java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> each)
      throws IOException, InterruptedException {
    consumer.seek(PLACE, from);
    long reached = from;
    long reachedNanos = System.nanoTime();
    long unblockedAt = -1;
    while (reached < end) {
      consumer.poll(Duration.ofMillis(100)).forEach(each);
      long position = consumer.position(PLACE, patience);
      if (position != reached) {
        reached = position;
        reachedNanos = System.nanoTime();
      } else if (System.nanoTime() - reachedNanos > patience.toNanos()) {
        if (unblockedAt == reached) {
          throw stalled(reached, end, "the broker holds messages back; check its health");
        }
        unblock(admin, reached, end);
        unblockedAt = reached;
        reachedNanos = System.nanoTime();
      }
    }
  }

  private Uuid topicId(SinkAdmin admin) throws IOException, InterruptedException {
    return admin
        .describe(TOPIC)
        .map(TopicDescription::topicId)
        .orElseThrow(() -> new IOException("topic %s of %s was deleted".formatted(TOPIC, kafka)));
  }

  /**
   * Applies one message of the topic, and returns its outbox. A tombstone deletes a mark. Messages
   * that are not marks of the given outboxes are ignored.
   */
  private static Optional<String> note(
      ConsumerRecord<byte[], byte[]> mark, Set<String> outboxes, Map<String, Long> newest) {
    String outbox = mark.key() == null ? "" : new String(mark.key(), UTF_8);
    if (!outboxes.contains(outbox) || (mark.value() != null && mark.value().length != Long.BYTES)) {
      return Optional.empty();
    }
    if (mark.value() == null) {
      newest.remove(outbox);
    } else {
      newest.put(outbox, ByteBuffer.wrap(mark.value()).getLong());
    }
    return Optional.of(outbox);
  }

  /** Ends a hanging transaction that has stalled the read, or throws the reason for the stall. */
  private void unblock(SinkAdmin admin, long reached, long end)
      throws IOException, InterruptedException {
    Optional<String> why =
        admin.end(PLACE, IsolationLevel.READ_COMMITTED) <= reached
            ? new HangingTransactions(kafka, admin)
                .endFirstInMarks()
                .map(whose -> "a transaction is open there; " + whose)
            : Optional.of("the broker sends nothing; check its health and the consumer's quota");
    if (why.isPresent()) {
      throw stalled(reached, end, why.get());
    }
  }

  private IOException stalled(long reached, long end, String why) {
    return new IOException(
        "reading topic %s of %s has been stuck at offset %d of %d for %d s: %s"
            .formatted(TOPIC, kafka, reached, end, patience.toSeconds(), why));
  }

  /** Returns a consumer that reads only committed messages, from the beginning. */
  static Consumer<byte[], byte[]> committedReader(Kafka kafka) throws IOException {
    Map<String, Object> own =
        Map.of(
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            "read_committed",
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            false,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
            false,
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
            ANSWER_WITHIN_MILLIS,
            ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG,
            FETCH_BYTES,
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            "earliest");
    // These settings override the job's properties. If the consumer read the mark of an aborted
    // transaction, the sink would skip a batch that was never written.
    Map<String, Object> settings = kafka.settings(Map.of());
    settings.putAll(own);
    return new InterruptibleConsumer(settings);
  }

  /**
   * A consumer that a stopping task can close. Such a task is interrupted, and Kafka's own {@code
   * close} then logs an error with a stack trace.
   */
  private static final class InterruptibleConsumer extends KafkaConsumer<byte[], byte[]> {
    InterruptibleConsumer(Map<String, Object> settings) {
      super(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @Override
    public void close() {
      boolean interrupted = Thread.interrupted();
      try {
        // The consumer has nothing to commit, so it need not wait for the broker.
        close(CloseOptions.timeout(Duration.ZERO));
      } finally {
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}

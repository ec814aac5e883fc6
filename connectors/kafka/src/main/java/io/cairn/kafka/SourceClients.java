package io.cairn.kafka;

import io.cairn.api.TaskContext;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Creates and holds the consumer and the admin client of one source instance. */
final class SourceClients {
  private static final int RECORDS_PER_FETCH = 4_096;
  private static final int RECEIVE_BYTES = 1 << 20;
  private static final String READ_COMMITTED = "read_committed";
  private static final String NO_RESET = "none";

  private final MetadataListener listener = new MetadataListener();
  private final Consumer<byte[], byte[]> consumer;
  private final Admin admin;
  private final boolean readsCommitted;
  private final String offsetReset;

  /**
   * Notes the time of each metadata update. Kafka's consumer reports these to its deserializers.
   */
  private static final class MetadataListener extends ByteArrayDeserializer
      implements ClusterResourceListener {
    private volatile long updatedNanos = System.nanoTime();

    @Override
    public void onUpdate(ClusterResource cluster) {
      updatedNanos = System.nanoTime();
    }
  }

  SourceClients(TopicInput<?> input, TaskContext context) throws IOException {
    Map<String, Object> settings = new HashMap<>(input.kafka().settings(defaults(input, context)));
    if (input.start().from() == Start.From.GROUP
        && !settings.containsKey(ConsumerConfig.GROUP_ID_CONFIG)) {
      throw new IllegalArgumentException("Start.group() needs a group: name it with group(…)");
    }
    readsCommitted = text(settings, ConsumerConfig.ISOLATION_LEVEL_CONFIG).equals(READ_COMMITTED);
    offsetReset = text(settings, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG);
    // With auto.offset.reset, the consumer would silently skip lost messages. So the setting is
    // turned off here, and DataLosses applies the job's value instead.
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, NO_RESET);
    admin = Admin.create(input.kafka().settings(Map.of()));
    try {
      consumer = new KafkaConsumer<>(settings, listener, new ByteArrayDeserializer());
    } catch (RuntimeException e) {
      admin.close(Duration.ZERO);
      throw e;
    }
  }

  private static Map<String, Object> defaults(TopicInput<?> input, TaskContext context) {
    Map<String, Object> own = new HashMap<>();
    own.put(
        ConsumerConfig.CLIENT_ID_CONFIG,
        "cairn-%d-%s-%d".formatted(context.jobId(), context.operatorId(), context.instance()));
    own.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, RECORDS_PER_FETCH);
    own.put(ConsumerConfig.RECEIVE_BUFFER_CONFIG, RECEIVE_BYTES);
    own.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, READ_COMMITTED);
    own.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, NO_RESET);
    own.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    // Otherwise a consumer that asks for a deleted topic would create it again.
    own.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    if (!input.group().isEmpty()) {
      own.put(ConsumerConfig.GROUP_ID_CONFIG, input.group());
    }
    return own;
  }

  private static String text(Map<String, Object> settings, String name) {
    return String.valueOf(settings.get(name)).strip().toLowerCase(Locale.ROOT);
  }

  Consumer<byte[], byte[]> consumer() {
    return consumer;
  }

  Admin admin() {
    return admin;
  }

  boolean readsCommitted() {
    return readsCommitted;
  }

  /** Returns whether the job has set {@code auto.offset.reset} to continue after a lost offset. */
  boolean resetsOffsets() {
    return !offsetReset.equals(NO_RESET);
  }

  /** Returns whether {@code auto.offset.reset} says to continue at the end of the log. */
  boolean resetsToLatest() {
    return offsetReset.equals("latest");
  }

  /**
   * Returns when the consumer's metadata was last updated. Fetch requests name topics by id. So if
   * a topic is recreated under the same name, the consumer can fetch from the new topic only after
   * a metadata update.
   */
  long metadataUpdatedNanos() {
    return listener.updatedNanos;
  }

  void close() {
    try {
      admin.close(Duration.ZERO);
    } finally {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
  }
}

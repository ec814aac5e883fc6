package io.cairn.kafka;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.TopicConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that the topic for the {@link Marks} exists and never deletes them. A mark is a message
 * that records how much output an exactly-once sink has written.
 *
 * <p>The check runs whenever a sink connects, because the topic may have been deleted. A broker
 * that creates topics on demand would then create it again, with a retention time after which marks
 * are deleted. This class is not thread-safe.
 */
final class MarksTopic {
  private static final Logger log = LoggerFactory.getLogger(MarksTopic.class);

  private static final Map<String, String> COMPACTED =
      Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);

  /**
   * These settings keep the topic short. Segments are small, because Kafka compacts only closed
   * segments. After compaction has removed a mark, Kafka still keeps the commit marker of that
   * mark's transaction for {@code delete.retention.ms}. This setting is lowered from a day to an
   * hour. It must exceed the longest time that reading the topic can take.
   */
  private static final Map<String, String> SHORT =
      Map.of(
          TopicConfig.SEGMENT_BYTES_CONFIG, "" + (4 << 20),
          TopicConfig.MIN_CLEANABLE_DIRTY_RATIO_CONFIG, "0.1",
          TopicConfig.DELETE_RETENTION_MS_CONFIG, "" + 3_600_000);

  private final Kafka kafka;
  private final String output;
  private boolean replicasCompared;

  /**
   * Creates the checker without connecting to Kafka.
   *
   * @param output the sink's topic. The marks should be replicated at least as well as that topic.
   */
  MarksTopic(Kafka kafka, String output) {
    this.kafka = kafka;
    this.output = output;
  }

  /** Creates the topic, or checks the existing one as far as the user's permissions allow. */
  void prepare(SinkAdmin admin) throws IOException, InterruptedException {
    Optional<TopicDescription> found = admin.describe(Marks.TOPIC);
    TopicDescription topic =
        found.isPresent() ? found.get() : admin.create(Marks.TOPIC, output, COMPACTED, SHORT);
    if (forgets(admin.settings(Marks.TOPIC))) {
      compact(admin);
    }
    if (!replicasCompared) {
      int replicas = topic.partitions().get(0).replicas().size();
      int ofOutput = admin.replicas(output);
      // This is only a warning, because failing would stop jobs that have always run like this.
      if (replicas < ofOutput) {
        log.warn(
            "topic {} of {} has {} replicas, and the output topic {} has {}, so losing a broker"
                + " can stop the output; add replicas with kafka-reassign-partitions.sh",
            Marks.TOPIC,
            kafka,
            replicas,
            output,
            ofOutput);
      }
      replicasCompared = true;
    }
  }

  private static boolean forgets(Map<String, String> settings) {
    boolean deletes =
        settings
            .getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "")
            .contains(TopicConfig.CLEANUP_POLICY_DELETE);
    return deletes
        && !(settings.getOrDefault(TopicConfig.RETENTION_MS_CONFIG, "").startsWith("-")
            && settings.getOrDefault(TopicConfig.RETENTION_BYTES_CONFIG, "-1").startsWith("-"));
  }

  private void compact(SinkAdmin admin) throws IOException, InterruptedException {
    if (!admin.set(
        Marks.TOPIC, TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT)) {
      throw new IllegalStateException(
          ("topic %s of %s deletes old messages, and exactly-once output needs them kept; run"
                  + " kafka-configs.sh --alter --topic %s --add-config cleanup.policy=compact")
              .formatted(Marks.TOPIC, kafka, Marks.TOPIC));
    }
    log.warn("topic {} of {} was set to delete old marks; it is now compacted", Marks.TOPIC, kafka);
  }
}

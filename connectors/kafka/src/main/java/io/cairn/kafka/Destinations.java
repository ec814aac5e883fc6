package io.cairn.kafka;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a message's topic and partition exist before the message is sent. The producer would
 * report a missing topic or partition as a timeout, just like an outage. So a destination counts as
 * missing only if the brokers have answered that it does not exist. This class is not thread-safe.
 */
final class Destinations {
  private static final Pattern LEGAL = Pattern.compile("(?!\\.{1,2}$)[a-zA-Z0-9._-]{1,249}");

  private static final Set<String> INTERNAL =
      Set.of("__consumer_offsets", "__transaction_state", "__share_group_state", Marks.TOPIC);

  /** With more topics than this, the cache is cleared. */
  private static final int MOST_TOPICS = 10_000;

  private final Kafka kafka;
  private final String ownTopic;
  private final Producer<byte[], byte[]> producer;

  /** The number of partitions of each topic, or 0 for a topic that was missing. */
  private final Map<String, Integer> partitions = new HashMap<>();

  /**
   * The topics whose partition counts the brokers have confirmed since the last call of {@link
   * #expire}.
   */
  private final Set<String> confirmed = new HashSet<>();

  /**
   * Creates a checker with an empty cache.
   *
   * @param ownTopic the topic that the sink names. If this topic is missing, the task fails instead
   *     of treating its records as bad.
   */
  Destinations(Kafka kafka, String ownTopic, Producer<byte[], byte[]> producer) {
    this.kafka = kafka;
    this.ownTopic = ownTopic;
    this.producer = producer;
  }

  /** Returns whether a job may write to a topic with this name. */
  static boolean isLegal(String topic) {
    return LEGAL.matcher(topic).matches() && !INTERNAL.contains(topic);
  }

  /** Returns the error for a sink whose own topic does not exist. */
  static IllegalStateException missing(Kafka kafka, String topic) {
    return new IllegalStateException(
        "%s has no topic %s, which the job writes to; create it".formatted(kafka, topic));
  }

  /** Causes missing topics and partitions to be looked up again, because they may exist by now. */
  void expire() {
    confirmed.clear();
  }

  /**
   * Returns why this message cannot be sent, or null if no reason is known.
   *
   * @throws IllegalStateException if the sink's own topic is missing or has an illegal name
   */
  @Nullable MessageFault faultOf(Message message) throws IOException, InterruptedException {
    if (message.millis() < Message.NOW) {
      return MessageFault.of("its timestamp is before 1970");
    }
    if (message.partition() < Message.ANY) {
      return MessageFault.of("its partition is negative");
    }
    Integer known = partitions.get(message.topic());
    return known != null && known > Math.max(0, message.partition()) ? null : lookUp(message);
  }

  private @Nullable MessageFault lookUp(Message message) throws IOException, InterruptedException {
    String topic = message.topic();
    if (Staging.faultOf(message) != null) {
      return Staging.faultOf(message);
    }
    if (!isLegal(topic)) {
      if (topic.equals(ownTopic)) {
        throw new IllegalStateException(
            "the sink's topic '%s' is illegal or internal; choose another name".formatted(topic));
      }
      return MessageFault.of("the name of its topic is illegal or internal");
    }
    int count = count(topic, Math.max(0, message.partition()));
    if (count == 0 && topic.equals(ownTopic)) {
      throw missing(kafka, topic);
    }
    if (count == 0) {
      return MessageFault.of("its topic %s does not exist".formatted(topic));
    }
    return message.partition() < count
        ? null
        : MessageFault.of(
            "its partition does not exist: topic %s has only %d partitions"
                .formatted(topic, count));
  }

  private int count(String topic, int partition) throws IOException, InterruptedException {
    if (partitions.size() > MOST_TOPICS) {
      partitions.clear();
      confirmed.clear();
    }
    if (!partitions.containsKey(topic)) {
      try { // This call creates the topic if the brokers create topics on demand.
        partitions.put(topic, producer.partitionsFor(topic).size());
      } catch (TimeoutException e) {
        partitions.put(topic, 0);
      }
    }
    if (partitions.getOrDefault(topic, 0) <= partition && !confirmed.contains(topic)) {
      try (SinkAdmin admin = new SinkAdmin(kafka)) {
        partitions.put(topic, admin.describe(topic).map(t -> t.partitions().size()).orElse(0));
      }
      confirmed.add(topic);
    }
    return partitions.getOrDefault(topic, 0);
  }
}

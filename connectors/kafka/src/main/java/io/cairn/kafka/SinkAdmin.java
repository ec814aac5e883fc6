package io.cairn.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Wraps Kafka's admin client for a sink, to describe topics and to create the sink's auxiliary
 * topics. A sink creates an instance for a few requests and then closes it. Kafka's exceptions are
 * thrown unchanged. This class is not thread-safe.
 */
final class SinkAdmin implements AutoCloseable {
  /**
   * The request timeout. Cairn raises an alarm when a sink's output has been stuck for a while.
   * This timeout expires before that, so the alarm can name the error.
   */
  private static final long ANSWER_SECONDS = 12;

  /**
   * How many times to check whether a newly created topic is visible. The brokers need a moment to
   * learn of it. The checks last 5 seconds in total.
   */
  private static final int MOST_CHECKS = 100;

  private static final long CHECK_AGAIN_MILLIS = 50;

  /** With this many replicas, a topic accepts writes and loses nothing while one broker is down. */
  private static final int SAFE_REPLICAS = 3;

  private final Kafka kafka;
  private final Admin admin;

  SinkAdmin(Kafka kafka) throws IOException {
    this.kafka = kafka;
    this.admin = Admin.create(kafka.settings(Map.of()));
  }

  /** Returns the description of a topic, or nothing if the topic does not exist. */
  Optional<TopicDescription> describe(String topic) throws IOException, InterruptedException {
    try {
      return Optional.ofNullable(
          answer(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic));
    } catch (UnknownTopicOrPartitionException e) {
      return Optional.empty();
      // The admin client's exception does not name the topic.
    } catch (TopicAuthorizationException e) {
      throw new TopicAuthorizationException(Set.of(topic));
    }
  }

  /** Returns a topic's number of replicas, or 0 if it is missing or hidden from this user. */
  int replicas(String topic) throws IOException, InterruptedException {
    try {
      return describe(topic).map(found -> found.partitions().get(0).replicas().size()).orElse(0);
    } catch (AuthorizationException | InvalidTopicException e) {
      return 0;
    }
  }

  /** Returns a topic's settings, or an empty map if it is missing or this user may not see them. */
  Map<String, String> settings(String topic) throws IOException, InterruptedException {
    Map<String, String> settings = new HashMap<>();
    try {
      answer(admin.describeConfigs(List.of(resource(topic))).all()).values().stream()
          .flatMap(config -> config.entries().stream())
          .filter(entry -> entry.value() != null)
          .forEach(entry -> settings.put(entry.name(), entry.value()));
      return settings;
    } catch (AuthorizationException
        | UnknownTopicOrPartitionException
        | UnsupportedVersionException
        | InvalidTopicException
        | InvalidRequestException e) {
      return Map.of();
    }
  }

  /** Changes one setting of a topic, and returns false if Kafka does not allow that. */
  boolean set(String topic, String name, String value) throws IOException, InterruptedException {
    var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    try {
      answer(admin.incrementalAlterConfigs(Map.of(resource(topic), List.of(change))).all());
      return true;
    } catch (InvalidConfigurationException | PolicyViolationException | InvalidRequestException e) {
      return false;
    }
  }

  private static ConfigResource resource(String topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic);
  }

  /**
   * Creates a topic with one partition. The new topic has at least as many replicas as the sink's
   * output topic.
   *
   * @param needed the settings without which the topic is useless
   * @param wanted further settings, which are all dropped if the cluster's policy forbids one of
   *     them
   * @throws IllegalStateException if the user may not create the topic
   */
  TopicDescription create(
      String topic, String output, Map<String, String> needed, Map<String, String> wanted)
      throws IOException, InterruptedException {
    int brokers = answer(admin.describeCluster().nodes()).size();
    int replicas = Math.max(replicas(output), Math.min(SAFE_REPLICAS, brokers));
    String ofOutput = settings(output).getOrDefault(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "1");
    int inSync = Math.max(Integer.parseInt(ofOutput), replicas >= SAFE_REPLICAS ? 2 : 1);
    Map<String, String> all = new HashMap<>(wanted);
    all.put(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "" + Math.min(inSync, replicas));
    all.put(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false");
    all.putAll(needed);
    try {
      create(topic, replicas, all);
    } catch (AuthorizationException e) {
      StringBuilder options = new StringBuilder();
      needed.forEach((name, value) -> options.append(" --config " + name + "=" + value));
      throw new IllegalStateException(
          ("%s has no topic %s and does not let this user create it; grant Create on it, or run"
                  + " kafka-topics.sh --create --topic %s --partitions 1 --replication-factor %d%s")
              .formatted(kafka, topic, topic, replicas, options),
          e);
    } catch (PolicyViolationException | InvalidConfigurationException e) {
      create(topic, replicas, needed);
    }
    for (int check = 0; check < MOST_CHECKS; check++) {
      Optional<TopicDescription> made = describe(topic);
      if (made.isPresent()) {
        return made.get();
      }
      Thread.sleep(CHECK_AGAIN_MILLIS);
    }
    throw new IOException("%s does not show the new topic %s yet".formatted(kafka, topic));
  }

  private void create(String topic, int replicas, Map<String, String> settings)
      throws IOException, InterruptedException {
    try {
      NewTopic request = new NewTopic(topic, 1, (short) replicas).configs(settings);
      answer(admin.createTopics(List.of(request)).all());
    } catch (TopicExistsException e) {
      // Another instance has just created it.
    }
  }

  /** Returns the offset up to which a consumer with this isolation level can read. */
  long end(TopicPartition partition, IsolationLevel level)
      throws IOException, InterruptedException {
    var asked = Map.of(partition, OffsetSpec.latest());
    return answer(
            admin.listOffsets(asked, new ListOffsetsOptions(level)).partitionResult(partition))
        .offset();
  }

  /** Returns Kafka's client for other requests. It is closed with this object. */
  Admin client() {
    return admin;
  }

  /** Waits a limited time for the answer to a request. */
  <T> T answer(KafkaFuture<T> future) throws IOException, InterruptedException {
    try {
      return future.get(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException known ? known : new KafkaException(e.getCause());
    } catch (TimeoutException e) {
      throw new IOException("%s does not answer within %d s".formatted(kafka, ANSWER_SECONDS), e);
    }
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}

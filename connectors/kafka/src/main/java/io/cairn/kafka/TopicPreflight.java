package io.cairn.kafka;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * Checks that a source or a sink could use its topics. It only asks the brokers about them, so it
 * creates no topic, joins no group and fences no producer.
 */
final class TopicPreflight {
  private TopicPreflight() {}

  /** Checks that the source's named topics exist and may be read. */
  static void ofSource(TopicInput<?> input, String operatorId)
      throws IOException, InterruptedException {
    SourceFailures failures = new SourceFailures(input.kafka(), operatorId);
    try (SinkAdmin admin = new SinkAdmin(input.kafka())) {
      var unused = admin.answer(admin.client().describeCluster().nodes());
      for (String topic : input.named()) {
        if (admin.describe(topic).isEmpty()) {
          throw new IOException(failures.missing(List.of(topic)));
        }
        require(admin, topic, AclOperation.READ);
      }
    } catch (KafkaException e) {
      throw failures.of(e);
    }
  }

  /** Checks that the sink's topic exists or would be created, and may be written. */
  static void ofSink(Kafka kafka, String topic) throws Exception {
    try (SinkAdmin admin = new SinkAdmin(kafka)) {
      if (admin.describe(topic).isPresent()) {
        require(admin, topic, AclOperation.WRITE);
      } else if (!mayCreateOnDemand(admin)) {
        throw Destinations.missing(kafka, topic);
      }
    } catch (KafkaException e) {
      throw SinkErrors.classify(kafka, "", e);
    }
  }

  private static void require(SinkAdmin admin, String topic, AclOperation operation)
      throws IOException, InterruptedException {
    var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
    var described = admin.client().describeTopics(List.of(topic), options).allTopicNames();
    for (var found : admin.answer(described).values()) {
      Collection<AclOperation> allowed = found.authorizedOperations();
      // A server that does not report the operations gives no list, or an empty one.
      if (allowed != null && !allowed.isEmpty() && !allowed.contains(operation)) {
        throw new TopicAuthorizationException(Set.of(topic));
      }
    }
  }

  /** Returns false only if a broker says that it creates no topics on demand. */
  private static boolean mayCreateOnDemand(SinkAdmin admin)
      throws IOException, InterruptedException {
    String broker = admin.answer(admin.client().describeCluster().controller()).idString();
    var asked = List.of(new ConfigResource(ConfigResource.Type.BROKER, broker));
    try {
      for (var settings : admin.answer(admin.client().describeConfigs(asked).all()).values()) {
        ConfigEntry entry = settings.get("auto.create.topics.enable");
        if (entry != null && "false".equals(entry.value())) {
          return false;
        }
      }
      return true;
    } catch (AuthorizationException hidden) {
      return true;
    }
  }
}

package io.cairn.kafka;

import io.cairn.servers.KafkaServer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** What happens to the topics that a source reads. Each method returns when the broker shows it. */
record SourceTopics(Topics topics) {
  /** The settings of a broker that allows everything until an ACL says otherwise. */
  static final Map<String, String> WITH_ACLS =
      Map.of(
          "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "allow.everyone.if.no.acl.found", "true");

  SourceTopics(KafkaServer server) {
    this(new Topics(server));
  }

  static List<String> rows(String prefix, int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> prefix + " " + i).toList();
  }

  Admin admin() {
    return topics.admin();
  }

  /** Creates a topic with one partition that holds these values. */
  void create(String topic, List<String> values) throws Exception {
    topics.make(topic, 1);
    Faults.until("creating " + topic, () -> isListed(topic));
    var partition = Map.of(new TopicPartition(topic, 0), OffsetSpec.latest());
    admin().listOffsets(partition).all().get();
    write(topic, 0, values);
  }

  void write(String topic, int partition, List<String> values) throws Exception {
    try (Producer<String, String> producer = topics.producer()) {
      var sent =
          values.stream()
              .map(value -> producer.send(new ProducerRecord<>(topic, partition, "k", value)))
              .toList();
      for (var one : sent) {
        one.get();
      }
    }
  }

  void delete(String topic) throws Exception {
    admin().deleteTopics(List.of(topic)).all().get();
    Faults.until("deleting " + topic, () -> !isListed(topic));
  }

  /** Does what retention does. */
  void deleteBefore(String topic, int partition, long offset) throws Exception {
    var before = Map.of(new TopicPartition(topic, partition), RecordsToDelete.beforeOffset(offset));
    admin().deleteRecords(before).all().get();
  }

  /** An ACL for somebody else takes all rights from everybody without one. */
  void hide(String topic) throws Exception {
    admin().createAcls(List.of(allow(topic, "User:other", AclOperation.READ))).all().get();
    Faults.until("hiding " + topic, () -> !isListed(topic));
  }

  void show(String topic) throws Exception {
    var ofOthers = allow(topic, "User:other", AclOperation.READ);
    admin().deleteAcls(List.of(ofOthers.toFilter())).all().get();
    Faults.until("showing " + topic, () -> isListed(topic));
  }

  /** Lets everybody describe a hidden topic, and still not read it. */
  void allowDescribing(String topic) throws Exception {
    admin().createAcls(List.of(allow(topic, "User:*", AclOperation.DESCRIBE))).all().get();
    Faults.until("showing " + topic, () -> isListed(topic));
  }

  private static AclBinding allow(String topic, String user, AclOperation operation) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
        new AccessControlEntry(user, "*", operation, AclPermissionType.ALLOW));
  }

  boolean isListed(String topic) throws ExecutionException, InterruptedException {
    return admin().listTopics().names().get().contains(topic);
  }
}

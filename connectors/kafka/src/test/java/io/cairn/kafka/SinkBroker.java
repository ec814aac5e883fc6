package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.JobArguments;
import io.cairn.servers.KafkaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * A broker as administrators run it: it creates no topic on demand, and the user {@code cairn} has
 * only the rights that were granted. Each change returns when the broker shows it.
 */
final class SinkBroker implements AutoCloseable {
  private final Path directory;
  private final KafkaServer server;
  private final Topics topics;

  SinkBroker(Path directory) throws IOException {
    this.directory = directory;
    this.server =
        KafkaServer.start(
            directory,
            Map.of(
                "auto.create.topics.enable", "false",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "transaction.abort.timed.out.transaction.cleanup.interval.ms", "200",
                "super.users", "User:ANONYMOUS"));
    this.topics = new Topics(server);
  }

  KafkaServer server() {
    return server;
  }

  Topics topics() {
    return topics;
  }

  Admin admin() {
    return topics.admin();
  }

  /** For a user with all rights. */
  Kafka kafka() {
    return Kafka.at(server.address());
  }

  /** For the user {@code cairn}. */
  Kafka loggedIn(String password) throws IOException {
    Path file = Files.writeString(Files.createTempFile(directory, "secret", ""), password);
    return Kafka.at(server.securedAddress())
        .login("cairn", JobArguments.of(Map.of("password", "file:" + file)).secret("password"))
        .property("ssl.truststore.location", server.keys().toString())
        .property("ssl.truststore.password", KafkaServer.PASSWORD);
  }

  void make(String topic, Map<String, String> settings) throws Exception {
    make(new NewTopic(topic, 1, (short) 1).configs(settings));
  }

  void make(NewTopic topic) throws Exception {
    admin().createTopics(List.of(topic)).all().get();
    Faults.until("making a topic", () -> has(topic.name()));
  }

  boolean has(String topic) throws Exception {
    return admin().listTopics().names().get().contains(topic);
  }

  void delete(String topic) throws Exception {
    if (has(topic)) {
      admin().deleteTopics(List.of(topic)).all().get();
      Faults.until("deleting a topic", () -> !has(topic));
    }
  }

  String setting(String topic, String name) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return admin().describeConfigs(List.of(resource)).all().get().get(resource).get(name).value();
  }

  /** Gives {@code cairn} a right to all resources whose names begin with a prefix. */
  void grant(ResourceType type, String prefix, AclOperation operation) throws Exception {
    AclBinding right =
        new AclBinding(
            new ResourcePattern(type, prefix, PatternType.PREFIXED),
            new AccessControlEntry("User:cairn", "*", operation, AclPermissionType.ALLOW));
    admin().createAcls(List.of(right)).all().get();
    Faults.until("a grant", () -> !admin().describeAcls(right.toFilter()).values().get().isEmpty());
  }

  void revokeAll() throws Exception {
    admin().deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
    Faults.until(
        "revoking", () -> admin().describeAcls(AclBindingFilter.ANY).values().get().isEmpty());
  }

  /** Limits the clients with this id, and returns the cluster as such a client sees it. */
  Kafka throttled(String client, String quota, double bytesPerSecond) throws Exception {
    var entity = new ClientQuotaEntity(Collections.singletonMap("client-id", client));
    var limit = new ClientQuotaAlteration.Op(quota, bytesPerSecond);
    admin()
        .alterClientQuotas(List.of(new ClientQuotaAlteration(entity, List.of(limit))))
        .all()
        .get();
    var its =
        ClientQuotaFilter.contains(
            List.of(ClientQuotaFilterComponent.ofEntity("client-id", client)));
    Faults.until("a quota", () -> !admin().describeClientQuotas(its).entities().get().isEmpty());
    return kafka().property("client.id", client);
  }

  /** The committed messages of a topic's first partition; each has its headers and its value. */
  List<Map<String, String>> letters(String topic) throws Exception {
    TopicPartition first = new TopicPartition(topic, 0);
    long end = topics.size(topic);
    List<Map<String, String>> letters = new ArrayList<>();
    try (Consumer<byte[], byte[]> consumer = Marks.committedReader(kafka())) {
      consumer.assign(List.of(first));
      while (consumer.position(first) < end) {
        for (ConsumerRecord<byte[], byte[]> message : consumer.poll(Duration.ofMillis(20))) {
          Map<String, String> parts = new HashMap<>();
          message.headers().forEach(one -> parts.put(one.key(), new String(one.value(), UTF_8)));
          parts.put("value", new String(message.value(), UTF_8));
          letters.add(parts);
        }
      }
    }
    return letters;
  }

  @Override
  public void close() throws IOException {
    topics.close();
    server.close();
  }
}

package io.cairn.kafka;

import io.cairn.api.JobDefinitionException;
import io.cairn.api.Secret;
import io.cairn.formats.MessageForm;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.SaslConfigs;

/**
 * A cluster of Kafka that a job reads from and writes to. Immutable: each method returns one with
 * one thing changed.
 *
 * <pre>{@code
 * Kafka kafka = Kafka.at(arguments.text("kafka"));
 * job.source("orders", 2, kafka.source("orders", Messages.json(Order.class)), ORDERS)
 *     .sink("copies", 2, kafka.sink("copies", Messages.json(Order.class)).key(Order::id));
 * }</pre>
 */
public final class Kafka {
  private static final String LOGIN = "login";

  private final Map<String, String> properties;
  private final Map<String, Secret> secrets;

  private Kafka(Map<String, String> properties, Map<String, Secret> secrets) {
    this.properties = properties;
    this.secrets = secrets;
  }

  /**
   * A cluster by some of its brokers.
   *
   * @param brokers as Kafka writes them: {@code host:9092,other:9092}
   */
  public static Kafka at(String brokers) {
    if (brokers.contains("@")) { // messages name the brokers, so the text is not repeated here
      throw new JobDefinitionException(
          "the address of Kafka holds a user or a password; write host:port, and use Kafka.login");
    }
    return new Kafka(Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, brokers), Map.of());
  }

  /** Sets a property of Kafka's clients, such as {@code security.protocol}. */
  public Kafka property(String name, String value) {
    Map<String, String> more = new TreeMap<>(properties);
    more.put(name, value);
    return new Kafka(more, secrets);
  }

  /** Sets one whose value is secret, such as {@code ssl.keystore.password}. */
  public Kafka property(String name, Secret value) {
    if (name.equals(ProducerConfig.TRANSACTIONAL_ID_CONFIG)) {
      throw new JobDefinitionException(
          "transactional.id is no secret; give its prefix with Kafka.transactionalIdPrefix");
    }
    Map<String, Secret> more = new TreeMap<>(secrets);
    more.put(name, value);
    return new Kafka(properties, more);
  }

  /**
   * Logs in by SASL with a password: by SCRAM over TLS, if {@code sasl.mechanism} and {@code
   * security.protocol} are not set.
   */
  public Kafka login(String user, Secret password) {
    Kafka known = property(LOGIN, password).property(LOGIN, user);
    known = known.orElse(SaslConfigs.SASL_MECHANISM, "SCRAM-SHA-512");
    return known.orElse(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "SASL_SSL");
  }

  /**
   * Begins the transactional id of every sink with this text, for a user whose ACLs allow only such
   * ids. Each attempt of each instance needs an id of its own, so the property {@code
   * transactional.id} is taken as this prefix too. Change it only while the job is stopped: a sink
   * cannot fence an earlier attempt that had another prefix.
   */
  public Kafka transactionalIdPrefix(String prefix) {
    return property(ProducerConfig.TRANSACTIONAL_ID_CONFIG, prefix);
  }

  private Kafka orElse(String name, String value) {
    return properties.containsKey(name) ? this : property(name, value);
  }

  /** Reads a topic; more can be said of it. */
  public <T> TopicInput<T> source(String topic, Supplier<MessageForm<T>> form) {
    return TopicInput.of(this, List.of(topic), form);
  }

  /** Reads several topics as one. */
  public <T> TopicInput<T> source(List<String> topics, Supplier<MessageForm<T>> form) {
    return TopicInput.of(this, topics, form);
  }

  /** Reads all topics whose names match, those too that come later. */
  public <T> TopicInput<T> source(Pattern topics, Supplier<MessageForm<T>> form) {
    return TopicInput.of(this, topics, form);
  }

  /** Writes to a topic, exactly once; more can be said of it. */
  public <T> TopicOutput<T> sink(String topic, Supplier<MessageForm<T>> form) {
    return TopicOutput.of(this, topic, form);
  }

  /**
   * What a client of Kafka is given.
   *
   * @param own of this client; a property that the job has set comes first
   * @throws IOException if a secret is not there
   */
  Map<String, Object> settings(Map<String, Object> own) throws IOException {
    Map<String, Object> settings = new HashMap<>(own);
    settings.putAll(properties);
    for (Map.Entry<String, Secret> secret : secrets.entrySet()) {
      settings.put(secret.getKey(), secret.getValue().value());
    }
    settings.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG); // it is only a prefix
    Secret password = secrets.get(LOGIN);
    if (password != null) {
      settings.remove(LOGIN);
      settings.putIfAbsent(
          SaslConfigs.SASL_JAAS_CONFIG,
          login(properties.getOrDefault(LOGIN, ""), password.value()));
    }
    ClientSecrets.checkJaas(settings);
    return settings;
  }

  /** The transactional id under which an outbox is written. */
  String transactionalId(String outbox) {
    return properties.getOrDefault(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "") + outbox;
  }

  /** Whether producers may compress their batches. */
  boolean compresses() {
    String name = ProducerConfig.COMPRESSION_TYPE_CONFIG;
    return secrets.containsKey(name) || !properties.getOrDefault(name, "none").equals("none");
  }

  /** A text of one of Kafka's clients, without the secrets that the client was given. */
  String redact(String text) {
    List<String> hidden = ClientSecrets.among(properties);
    for (Secret secret : secrets.values()) {
      try {
        hidden.add(secret.value());
      } catch (IOException e) {
        // No client was given a secret that cannot be read.
      }
    }
    String shown = text;
    for (String secret : hidden) {
      shown = secret.isEmpty() ? shown : shown.replace(secret, "[hidden]");
    }
    return shown;
  }

  private String login(String user, String password) {
    boolean plain = "PLAIN".equals(properties.get(SaslConfigs.SASL_MECHANISM));
    return "org.apache.kafka.common.security.%s required username=%s password=%s;"
        .formatted(
            plain ? "plain.PlainLoginModule" : "scram.ScramLoginModule",
            quoted(user),
            quoted(password));
  }

  private static String quoted(String text) {
    String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + escaped.replace("\n", "\\n").replace("\r", "\\r") + '"';
  }

  /** Names the brokers. */
  @Override
  public String toString() {
    return "Kafka at " + properties.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
  }
}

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
 * A Kafka cluster that a job reads from or writes to. This class is immutable: each method returns
 * a changed copy.
 *
 * <pre>{@code
 * Kafka kafka = Kafka.at(arguments.text("kafka"));
 * job.source("orders", kafka.source("orders", Messages.json(Order.class)))
 *     .sink("copies", kafka.sink("copies", Messages.json(Order.class)).key(Order::id));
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
   * Returns the cluster with these bootstrap servers. Nothing connects until a task starts.
   *
   * @param brokers the addresses of some brokers, as in {@code host:9092,other:9092}
   */
  public static Kafka at(String brokers) {
    // An address with an @ may contain a password. It is rejected without being quoted, so that no
    // error message can show it.
    if (brokers.contains("@")) {
      throw new JobDefinitionException(
          "the address of Kafka holds a user or a password; write host:port, and use Kafka.login");
    }
    return new Kafka(Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, brokers), Map.of());
  }

  /** Sets a property for all Kafka clients of the job, such as {@code security.protocol}. */
  public Kafka property(String name, String value) {
    Map<String, String> more = new TreeMap<>(properties);
    more.put(name, value);
    return new Kafka(more, secrets);
  }

  /** Sets a client property whose value is secret, such as {@code ssl.keystore.password}. */
  public Kafka property(String name, Secret value) {
    if (name.equals(ProducerConfig.TRANSACTIONAL_ID_CONFIG)) {
      throw new JobDefinitionException(
          "transactional.id is not a secret; give its prefix with Kafka.transactionalIdPrefix");
    }
    Map<String, Secret> more = new TreeMap<>(secrets);
    more.put(name, value);
    return new Kafka(properties, more);
  }

  /**
   * Logs in with SASL. The default is SCRAM-SHA-512 over TLS. Set the properties {@code
   * sasl.mechanism} and {@code security.protocol} to change that.
   */
  public Kafka login(String user, Secret password) {
    Kafka known = property(LOGIN, password).property(LOGIN, user);
    known = known.orElse(SaslConfigs.SASL_MECHANISM, "SCRAM-SHA-512");
    return known.orElse(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "SASL_SSL");
  }

  /**
   * Sets a prefix for the transactional ids of all sinks. Use it if your ACLs allow only ids with a
   * certain prefix. If you set the property {@code transactional.id}, its value is also used only
   * as this prefix, because each sink instance needs a new id whenever it restarts. Change the
   * prefix only while the job is stopped, because a sink cannot fence an earlier producer that used
   * another prefix.
   */
  public Kafka transactionalIdPrefix(String prefix) {
    return property(ProducerConfig.TRANSACTIONAL_ID_CONFIG, prefix);
  }

  private Kafka orElse(String name, String value) {
    return properties.containsKey(name) ? this : property(name, value);
  }

  /**
   * Returns the description of a source that reads one topic.
   *
   * @param form the encoding of the message values, such as {@code Messages.json(Order.class)}
   */
  public <T> TopicInput<T> source(String topic, Supplier<MessageForm<T>> form) {
    return TopicInput.of(this, List.of(topic), form);
  }

  /** Returns the description of a source that reads several topics as one stream. */
  public <T> TopicInput<T> source(List<String> topics, Supplier<MessageForm<T>> form) {
    return TopicInput.of(this, topics, form);
  }

  /**
   * Returns the description of a source that reads all topics whose names match a pattern,
   * including topics that are created later.
   */
  public <T> TopicInput<T> source(Pattern topics, Supplier<MessageForm<T>> form) {
    return TopicInput.of(this, topics, form);
  }

  /**
   * Returns the description of a sink that writes to a topic exactly once.
   *
   * @param form the encoding of the message values, such as {@code Messages.json(Order.class)}
   */
  public <T> TopicOutput<T> sink(String topic, Supplier<MessageForm<T>> form) {
    return TopicOutput.of(this, topic, form);
  }

  /**
   * Returns the settings for a Kafka client.
   *
   * @param own the defaults for this client, which the job's properties override
   * @throws IOException if a secret cannot be read
   */
  Map<String, Object> settings(Map<String, Object> own) throws IOException {
    Map<String, Object> settings = new HashMap<>(own);
    settings.putAll(properties);
    for (Map.Entry<String, Secret> secret : secrets.entrySet()) {
      settings.put(secret.getKey(), secret.getValue().value());
    }
    settings.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG); // The property is only a prefix.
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

  /**
   * Returns the transactional id for an outbox, which is the named queue of one sink instance's
   * output.
   */
  String transactionalId(String outbox) {
    return properties.getOrDefault(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "") + outbox;
  }

  /** Returns whether producers may compress their batches. */
  boolean compresses() {
    String name = ProducerConfig.COMPRESSION_TYPE_CONFIG;
    return secrets.containsKey(name) || !properties.getOrDefault(name, "none").equals("none");
  }

  /** Removes all secrets from the text of a Kafka client's error. */
  String redact(String text) {
    List<String> hidden = ClientSecrets.among(properties);
    for (Secret secret : secrets.values()) {
      try {
        hidden.add(secret.value());
      } catch (IOException e) {
        // A secret that cannot be read was never given to a client.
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

  /** Returns a description with the brokers' addresses. */
  @Override
  public String toString() {
    return "Kafka at " + properties.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
  }
}

package io.cairn.formats;

import io.cairn.api.Secret;
import io.cairn.formats.mapping.RecordMapping;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Provides {@link MessageForm}s, which convert between records and bytes, for Avro messages whose
 * schemas are stored in a schema registry. It works with any registry that has Confluent's REST
 * API, such as Karapace, Apicurio or Redpanda. Each message begins with a zero byte and the 4-byte
 * id of its schema. This class is immutable.
 */
public final class SchemaRegistry {
  /**
   * How long a request is retried after transient errors. After this time, a blocking call fails. A
   * source does not block, and starts a new request in the background instead.
   */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(20);

  private final URI address;
  private final Optional<Login> login;
  private final Duration retryTimeout;

  /** The credentials for HTTP basic authentication. */
  record Login(String user, Secret password) {}

  private SchemaRegistry(URI address, Optional<Login> login, Duration retryTimeout) {
    this.address = address;
    this.login = login;
    this.retryTimeout = retryTimeout;
  }

  /**
   * Returns the registry at the given address.
   *
   * @param url an address such as {@code https://registry.example:8081}
   */
  public static SchemaRegistry at(String url) {
    // The address may contain a password, so errors quote neither the address nor the parser's
    // message.
    String advice = "the address of a schema registry has the form https://HOST:PORT";
    URI address;
    try {
      address = new URI(url.endsWith("/") ? url : url + "/");
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(e.getReason() + ": " + advice);
    }
    if (address.getHost() == null || !String.valueOf(address.getScheme()).matches("(?i)https?")) {
      throw new IllegalArgumentException("the host or the scheme is wrong: " + advice);
    }
    return new SchemaRegistry(address, Optional.empty(), RETRY_TIMEOUT);
  }

  /** Returns a copy that logs in with the given user and password. */
  public SchemaRegistry login(String user, Secret password) {
    return new SchemaRegistry(address, Optional.of(new Login(user, password)), retryTimeout);
  }

  /** Returns a copy that stops retrying a request after the given time. */
  SchemaRegistry retryTimeout(Duration other) {
    return new SchemaRegistry(address, login, other);
  }

  /**
   * Returns a form that reads Avro messages. Each message is read with the schema whose id it
   * contains. The form cannot write.
   */
  public <T extends Record> Supplier<MessageForm<T>> avro(Class<T> type) {
    return avro(type, "");
  }

  /**
   * Returns a form that reads and writes Avro messages. Messages are written with the schema from
   * {@link Messages#avroSchema}, which is registered when the first message is written.
   *
   * @param subject the subject under which the schema is registered, usually the topic name
   *     followed by {@code -value}
   */
  public <T extends Record> Supplier<MessageForm<T>> avro(Class<T> type, String subject) {
    RecordMapping<T> mapping = Mappings.of(type).inColumns(true);
    RegistryClient client = new RegistryClient(address, toString(), login, retryTimeout);
    return new TypedForms<>(type, () -> new RegistryMessage<>(mapping, client, subject, true));
  }

  /** Returns the scheme, host and port of the registry, without anything that may be secret. */
  @Override
  public String toString() {
    String port = address.getPort() < 0 ? "" : ":" + address.getPort();
    return "schema registry " + address.getScheme() + "://" + address.getHost() + port;
  }
}

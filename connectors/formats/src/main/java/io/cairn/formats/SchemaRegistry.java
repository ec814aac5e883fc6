package io.cairn.formats;

import io.cairn.api.Secret;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Messages that name their schema instead of having it in them: it is in a registry with the
 * interface of Confluent's, such as Karapace, Apicurio or Redpanda. A message begins with 0 and the
 * number of its schema (4 bytes). Immutable.
 */
public final class SchemaRegistry {
  /** A call that may block repeats its request for so long; a source then calls again. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final URI place;
  private final Optional<Login> login;
  private final Duration patience;

  /** Who asks. */
  record Login(String user, Secret password) {}

  private SchemaRegistry(URI place, Optional<Login> login, Duration patience) {
    this.place = place;
    this.login = login;
    this.patience = patience;
  }

  /**
   * A registry by its address.
   *
   * @param url such as {@code https://registry.example:8081}
   */
  public static SchemaRegistry at(String url) {
    // The address may hold a password, so neither it nor the parser's words are repeated.
    String advice = "the address of a schema registry has the form https://HOST:PORT";
    URI place;
    try {
      place = new URI(url.endsWith("/") ? url : url + "/");
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(e.getReason() + ": " + advice);
    }
    if (place.getHost() == null || !String.valueOf(place.getScheme()).matches("(?i)https?")) {
      throw new IllegalArgumentException("the host or the scheme is wrong: " + advice);
    }
    return new SchemaRegistry(place, Optional.empty(), PATIENCE);
  }

  /** Asks with a password. */
  public SchemaRegistry login(String user, Secret password) {
    return new SchemaRegistry(place, Optional.of(new Login(user, password)), patience);
  }

  /** Gives up after another time. */
  SchemaRegistry patience(Duration other) {
    return new SchemaRegistry(place, login, other);
  }

  /** Records of Avro that are only read: each by the schema that it names. */
  public <T extends Record> Supplier<MessageForm<T>> avro(Class<T> type) {
    return avro(type, "");
  }

  /**
   * Records of Avro. What is written has the schema of {@link Messages#avroSchema}, which is
   * registered with the first one.
   *
   * @param subject under which it is: usually the name of the topic, and {@code -value}
   */
  public <T extends Record> Supplier<MessageForm<T>> avro(Class<T> type, String subject) {
    RecordMapping<T> mapping = Mappings.of(type).inColumns(true);
    RegistryClient client = new RegistryClient(place, toString(), login, patience);
    return new TypedForms<>(type, () -> new RegistryMessage<>(mapping, client, subject, true));
  }

  /** Names it, without what may be secret. */
  @Override
  public String toString() {
    String port = place.getPort() < 0 ? "" : ":" + place.getPort();
    return "schema registry " + place.getScheme() + "://" + place.getHost() + port;
  }
}

package io.cairn.connect;

import io.cairn.api.Secret;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.outbox.Outbox;
import io.cairn.formats.MessageForm;
import io.cairn.formats.Messages;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * A connector of Kafka Connect, by its class and its settings. Its artifact is a dependency of the
 * job; no Kafka is needed. Immutable: each method returns one with one thing changed.
 *
 * <pre>{@code
 * Connector shop =
 *     Connector.of("io.debezium.connector.postgresql.PostgresConnector")
 *         .set("database.hostname", "db1")
 *         .secret("database.password", arguments.secret("password"));
 * job.source("orders", 1, shop.source(Order.class), Serializers.records(Order.class))
 * }</pre>
 */
public final class Connector {
  private final String type;
  private final Map<String, String> settings;
  private final Map<String, Secret> secrets;

  private Connector(String type, Map<String, String> settings, Map<String, Secret> secrets) {
    this.type = type;
    this.settings = settings;
    this.secrets = secrets;
  }

  /**
   * A connector by what is its {@code connector.class}.
   *
   * @param type the class's full name
   */
  public static Connector of(String type) {
    return new Connector(type, Map.of(), Map.of());
  }

  /**
   * A setting, as the connector's manual has it. Transforms are settings as well, and need the
   * artifact that has them, such as {@code connect-transforms}.
   *
   * @throws IllegalArgumentException if it is one of Kafka Connect's own that means nothing here
   */
  public Connector set(String name, String value) {
    Settings.check(name);
    Map<String, String> more = new TreeMap<>(settings);
    more.put(name, value);
    return new Connector(type, more, secrets);
  }

  /** Several settings at once. */
  public Connector set(Map<String, String> several) {
    Connector with = this;
    for (Map.Entry<String, String> one : several.entrySet()) {
      with = with.set(one.getKey(), one.getValue());
    }
    return with;
  }

  /** A setting that nobody is to see; it is read where the connector runs. */
  public Connector secret(String name, Secret value) {
    Settings.check(name);
    Map<String, Secret> more = new TreeMap<>(secrets);
    more.put(name, value);
    return new Connector(type, settings, more);
  }

  /**
   * Makes a job's record of one that the connector has read. Of one instance.
   *
   * @param <T> the record type
   */
  @FunctionalInterface
  public interface Reading<T> {
    /** Returns null to leave it out. */
    @Nullable T read(SourceRecord record) throws Exception;
  }

  /**
   * Its values as Java records: fields are known by the names of the components, however they are
   * written, and others are left out. A record without a value is left out, too.
   *
   * <p>The offsets are part of each checkpoint, and what the connector tells the outside of how far
   * it is waits for that. All its tasks run in one instance; {@code tasks.max} says how many.
   */
  public <T extends Record> Supplier<Source<T>> source(Class<T> type) {
    Supplier<MessageForm<T>> form = Messages.json(type);
    return source(
        () -> {
          MessageForm<T> values = form.get();
          return record -> {
            byte[] json = JsonText.of(record.valueSchema(), record.value());
            return json == null ? null : values.read(json);
          };
        });
  }

  /** Its records, whatever is to be made of them. */
  public <T> Supplier<Source<T>> source(Supplier<? extends Reading<T>> reading) {
    return () -> new ConnectSource<>(this, reading.get());
  }

  /**
   * Gives the connector a job's records, with a schema that is made of their type. Each is given
   * when its checkpoint is complete, and has an offset that never changes: so a connector that
   * writes over what has the same key, or keeps the offsets with what it writes, has each once.
   * With others, a record may be there twice after a failure.
   *
   * @param topic what the connector thinks they come from, such as the name of a table
   * @param keys components of the record that are its key; none: it has no key
   */
  public <T extends Record> Supplier<Sink<T>> sink(Class<T> type, String topic, String... keys) {
    StructForm<T> form = StructForm.of(type, List.of(keys));
    return () -> {
      ConnectStore<T> store = new ConnectStore<>(this, topic, form);
      return new Outbox<>(store::numbered, store.serializer(), store);
    };
  }

  String type() {
    return type;
  }

  /**
   * All settings, with what is secret.
   *
   * @param name what the connector is called
   */
  Map<String, String> settings(String name) throws IOException {
    Map<String, String> all = new TreeMap<>(settings);
    for (Map.Entry<String, Secret> secret : secrets.entrySet()) {
      all.put(secret.getKey(), secret.getValue().value());
    }
    all.putIfAbsent("name", name);
    all.put("connector.class", type);
    return all;
  }

  /** Its class alone, as a name for people. */
  @Override
  public String toString() {
    return type.substring(type.lastIndexOf('.') + 1);
  }
}

package io.cairn.connect;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Change;
import io.cairn.api.Secret;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.formats.MessageForm;
import io.cairn.formats.Messages;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Kafka Connect connector as a source or a sink of a job, for example Debezium for change
 * data capture (CDC). The job has the connector's artifact as a dependency, and needs no Kafka
 * cluster. This class is immutable: each method that changes a setting returns a copy.
 *
 * <pre>{@code
 * Connector shop =
 *     Connector.of("io.debezium.connector.postgresql.PostgresConnector")
 *         .set("database.hostname", "db1")
 *         .secret("database.password", arguments.secret("password"));
 * job.source("orders", shop.source(Order.class))
 * }</pre>
 */
public final class Connector {
  private final String type;
  private final Map<String, String> settings;
  private final Map<String, Secret> secrets;
  private final Handling handling;

  /**
   * What the job has chosen to do with records that cannot be passed on. The policy and the side
   * output are null if the job has not chosen them.
   */
  private record Handling(
      @Nullable BadRecordPolicy policy,
      @Nullable SideOutput<BadSourceRecord> deadLetters,
      boolean ignoresDeletes) {}

  private Connector(
      String type, Map<String, String> settings, Map<String, Secret> secrets, Handling handling) {
    this.type = type;
    this.settings = settings;
    this.secrets = secrets;
    this.handling = handling;
  }

  /**
   * Returns a connector without any settings.
   *
   * @param type the full name of the connector's class, which Kafka Connect calls {@code
   *     connector.class}
   */
  public static Connector of(String type) {
    return new Connector(type, Map.of(), Map.of(), new Handling(null, null, false));
  }

  /**
   * Returns a copy with one more setting, named as in the connector's manual. Transforms are
   * configured as settings too, and the job needs the artifact that contains them, such as {@code
   * connect-transforms}.
   *
   * @throws IllegalArgumentException if the setting belongs to Kafka Connect's runtime and would
   *     have no effect in Cairn
   */
  public Connector set(String name, String value) {
    Settings.check(name);
    Map<String, String> more = new TreeMap<>(settings);
    more.put(name, value);
    return new Connector(type, more, secrets, handling);
  }

  /** Returns a copy with several more settings. */
  public Connector set(Map<String, String> several) {
    Connector with = this;
    for (Map.Entry<String, String> one : several.entrySet()) {
      with = with.set(one.getKey(), one.getValue());
    }
    return with;
  }

  /**
   * Returns a copy with a secret setting. Its value is read on the agent that runs the connector,
   * and is hidden in error messages.
   */
  public Connector secret(String name, Secret value) {
    Settings.check(name);
    Map<String, Secret> more = new TreeMap<>(secrets);
    more.put(name, value);
    return new Connector(type, settings, more, handling);
  }

  /**
   * Returns a copy with the given policy for bad records. In a source, a record is bad if it cannot
   * be transformed, converted or emitted. In a sink, a record is bad if the connector refuses its
   * content. By default, a bad record goes to the job's dead-letter sink. If the job has none, the
   * task fails.
   */
  public Connector onBadRecord(BadRecordPolicy policy) {
    return with(new Handling(policy, handling.deadLetters(), handling.ignoresDeletes()));
  }

  /**
   * Returns a copy whose source sends its dead letters to the given side output instead of the
   * job's dead-letter sink. The job reads them with {@link io.cairn.api.Stream#side}. This call
   * does not change the policy, so also pass {@link BadRecordPolicy#deadLetter} to {@link
   * #onBadRecord}.
   */
  public Connector deadLetters(SideOutput<BadSourceRecord> output) {
    return with(new Handling(handling.policy(), output, handling.ignoresDeletes()));
  }

  /**
   * Returns a copy whose {@link #source(Class)} skips deletes and TRUNCATEs, for a job that wants
   * only new and updated rows. The metric {@code ignored_deletes} counts the deletes.
   */
  public Connector ignoreDeletes() {
    return with(new Handling(handling.policy(), handling.deadLetters(), true));
  }

  private Connector with(Handling other) {
    return new Connector(type, settings, secrets, other);
  }

  /**
   * Converts the records that a connector reads to the records of a job. Each instance of the
   * source has its own object, so an implementation need not be thread-safe.
   *
   * @param <T> the record type
   */
  @FunctionalInterface
  public interface Reading<T> {
    /** Returns the job's record, or null to skip this record. */
    @Nullable T read(SourceRecord record) throws Exception;
  }

  /**
   * Returns a source that reads the connector's values as Java records. Fields are matched to
   * components by name, ignoring case, spaces, dashes and underscores. Other fields are skipped,
   * and so are Debezium's heartbeats and other metadata records.
   *
   * <p>A plain record cannot express a delete. When Debezium reports one, the task fails, unless
   * the job has called {@link #ignoreDeletes} or the connector's settings drop deletes. Use {@link
   * #changes} to receive deletes. With other connectors, a record without a value is skipped with a
   * warning.
   *
   * <p>Each checkpoint stores the connector's offsets. The connector commits its progress to the
   * external system only after that checkpoint has completed. All of the connector's tasks run in
   * one instance of the source, and the setting {@code tasks.max} limits their number.
   */
  public <T extends Record> Supplier<Source<T>> source(Class<T> type) {
    Supplier<MessageForm<T>> form = Messages.json(type);
    return new TypedSource<>(
        sourceOf(() -> new RowConversion<>(this, new RowReader<>(type, form.get()))),
        () -> Serializers.of(type));
  }

  /**
   * Returns a source of upserts and deletes, from which a job can keep an exact copy of a table.
   * Debezium's change events need no transform for this. With other connectors, a record with a
   * value is an upsert, and a tombstone is a delete of its key. Fields are matched as in {@link
   * #source(Class)}.
   *
   * <pre>{@code
   * job.source("orders", shop.changes(Order.class))
   * }</pre>
   *
   * @throws IllegalArgumentException if the settings would cause deletes to be missed
   */
  public <T extends Record> Supplier<Source<Change<T>>> changes(Class<T> type) {
    if (ignoresDeletes()) {
      throw new IllegalArgumentException(
          "ignoreDeletes() is for source(); to leave deletes out of changes(), filter its stream");
    }
    if (isDebezium()) {
      DebeziumSettings.checkForChanges(settings);
    }
    Supplier<MessageForm<T>> form = Messages.json(type);
    return new TypedSource<>(
        sourceOf(() -> new ChangeConversion<>(this, new RowReader<>(type, form.get()))),
        () -> Change.serializer(type));
  }

  /**
   * Returns a source that converts the connector's records with the job's own code. That code also
   * receives deletes and heartbeats.
   */
  public <T> Supplier<Source<T>> source(Supplier<? extends Reading<T>> reading) {
    return sourceOf(() -> Conversion.by(reading.get()));
  }

  private <T> Supplier<Source<T>> sourceOf(Supplier<Conversion<T>> conversion) {

    return () -> new ConnectSource<>(this, conversion.get());
  }

  /**
   * Returns a sink that passes the job's records to the connector. Their schema is derived from the
   * Java record class. Only the {@code Optional} components of that class become optional fields,
   * so a record with a null in any other component is a bad record.
   *
   * <p>A record is delivered after its checkpoint has completed, and has an offset that never
   * changes. The result is exactly-once if the connector upserts by key, or stores the offsets
   * together with the data. With other connectors, a record may be written twice after a failure.
   *
   * @param topic the topic name that the connector sees, which many connectors use as the name of a
   *     table
   * @param keys the components that form the record's key, or none if records have no key. Records
   *     with the same key keep their order at any parallelism.
   */
  public <T extends Record> Supplier<Sink<T>> sink(Class<T> type, String topic, String... keys) {

    return new ConnectSink<>(this, topic, StructForm.of(type, List.of(keys)));
  }

  String type() {
    return type;
  }

  boolean isDebezium() {
    return DebeziumSettings.isDebezium(type);
  }

  /** Returns the policy that the job has chosen with {@link #onBadRecord}, if it has chosen one. */
  Optional<BadRecordPolicy> policy() {
    return Optional.ofNullable(handling.policy());
  }

  Optional<SideOutput<BadSourceRecord>> deadLetters() {
    return Optional.ofNullable(handling.deadLetters());
  }

  boolean ignoresDeletes() {
    return handling.ignoresDeletes();
  }

  /**
   * Returns the formatter for this connector's failures. It hides the passwords that the given
   * settings contain.
   */
  Failures failures(Map<String, String> all) {
    return new Failures(all, secrets.keySet());
  }

  /**
   * Returns the connector's class name, and the address of its server if a well-known setting holds
   * one. The result contains no password.
   */
  String describe() {
    String host = settings.get("database.hostname");
    String port = settings.get("database.port");
    String server = host == null || port == null ? host : host + ":" + port;
    if (server == null) {
      server = settings.getOrDefault("connection.url", settings.get("connection.uri"));
    }
    return server == null
        ? toString()
        : this + " at " + failures(settings).hide(server).replaceFirst("[?;].*", "");
  }

  /**
   * Returns all settings, including the values of the secrets.
   *
   * @param name the connector's name, which is used if the job has not set one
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

  /** Returns the simple name of the connector's class. */
  @Override
  public String toString() {
    return type.substring(type.lastIndexOf('.') + 1);
  }
}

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
  private final Handling handling;

  /** What the job has chosen to do with records that cannot be passed on. */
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
   * A connector by what is its {@code connector.class}.
   *
   * @param type the class's full name
   */
  public static Connector of(String type) {
    return new Connector(type, Map.of(), Map.of(), new Handling(null, null, false));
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
    return new Connector(type, more, secrets, handling);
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
    return new Connector(type, settings, more, handling);
  }

  /**
   * What happens to a bad record: one that a source cannot transform, convert or emit, or that a
   * sink's connector refuses because of what is in it. By default the task fails.
   */
  public Connector onBadRecord(BadRecordPolicy policy) {
    return with(new Handling(policy, handling.deadLetters(), handling.ignoresDeletes()));
  }

  /**
   * Where a source sends its bad records under {@link BadRecordPolicy#deadLetter}. The job reads
   * them with {@link io.cairn.api.Stream#side}. This does not change the policy.
   */
  public Connector deadLetters(SideOutput<BadSourceRecord> output) {
    return with(new Handling(handling.policy(), output, handling.ignoresDeletes()));
  }

  /**
   * Lets {@link #source(Class)} leave out deletes and TRUNCATEs, for a job that wants only new and
   * updated rows. The metric {@code ignored_deletes} counts the deletes.
   */
  public Connector ignoreDeletes() {
    return with(new Handling(handling.policy(), handling.deadLetters(), true));
  }

  private Connector with(Handling other) {
    return new Connector(type, settings, secrets, other);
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
   * written, and others are left out. Debezium's heartbeats and other metadata are left out, too.
   *
   * <p>A plain record cannot express a delete. The task fails at one that Debezium reports, unless
   * the job has said {@link #ignoreDeletes} or its settings drop deletes; see {@link #changes}.
   * Another connector's record without a value is left out with a warning.
   *
   * <p>The offsets are part of each checkpoint, and what the connector tells the outside of how far
   * it is waits for that. All its tasks run in one instance; {@code tasks.max} says how many.
   */
  public <T extends Record> Supplier<Source<T>> source(Class<T> type) {
    Supplier<MessageForm<T>> form = Messages.json(type);
    return new TypedSource<>(
        sourceOf(() -> new RowConversion<>(this, new RowReader<>(type, form.get()))),
        () -> Serializers.of(type));
  }

  /**
   * The changes of a table's rows, for a true copy of it: upserts and deletes. Debezium's change
   * events need no transform for this. Of another connector, a record with a value is an upsert,
   * and a tombstone is a delete of its key. Fields are read as by {@link #source(Class)}.
   *
   * <pre>{@code
   * job.source("orders", 1, shop.changes(Order.class), Change.serializer(Order.class))
   * }</pre>
   *
   * @throws IllegalArgumentException if the settings would leave deletes out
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

  /** Its records, whatever is to be made of them. The reading also sees deletes and heartbeats. */
  public <T> Supplier<Source<T>> source(Supplier<? extends Reading<T>> reading) {
    return sourceOf(() -> Conversion.by(reading.get()));
  }

  private <T> Supplier<Source<T>> sourceOf(Supplier<Conversion<T>> conversion) {

    return () -> new ConnectSource<>(this, conversion.get());
  }

  /**
   * Gives the connector a job's records, with a schema that is made of their type. Each is given
   * when its checkpoint is complete, and has an offset that never changes: so a connector that
   * writes over what has the same key, or keeps the offsets with what it writes, has each once.
   * With others, a record may be there twice after a failure.
   *
   * @param topic what the connector thinks they come from, such as the name of a table
   * @param keys components of the record that are its key; none: it has no key. The records of one
   *     key keep their order at any parallelism.
   */
  public <T extends Record> Supplier<Sink<T>> sink(Class<T> type, String topic, String... keys) {
    if (policy().action() == BadRecordPolicy.Action.DEAD_LETTER) {
      throw new IllegalArgumentException(
          this + " has no place for dead letters as a sink; choose to fail or to skip");
    }
    return new ConnectSink<>(this, topic, StructForm.of(type, List.of(keys)));
  }

  String type() {
    return type;
  }

  boolean isDebezium() {
    return DebeziumSettings.isDebezium(type);
  }

  BadRecordPolicy policy() {
    return chosenPolicy().orElse(BadRecordPolicy.fail());
  }

  /** Returns the policy that the job has chosen with {@link #onBadRecord}, if it has chosen one. */
  Optional<BadRecordPolicy> chosenPolicy() {
    return Optional.ofNullable(handling.policy());
  }

  Optional<SideOutput<BadSourceRecord>> deadLetters() {
    return Optional.ofNullable(handling.deadLetters());
  }

  boolean ignoresDeletes() {
    return handling.ignoresDeletes();
  }

  /** Words the failures of this connector when it runs with these settings. */
  Failures failures(Map<String, String> all) {
    return new Failures(all, secrets.keySet());
  }

  /** Its class and, if a usual setting names it, its server. No password is shown. */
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

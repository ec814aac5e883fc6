package io.cairn.connect;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.connect.LifecycleJob.From;
import io.cairn.connect.LifecycleJob.To;
import io.cairn.localcluster.Await;
import io.cairn.servers.KafkaServer;
import io.cairn.servers.KafkaTopics;
import io.cairn.servers.PostgresServer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The servers and files from which a {@link LifecycleJob} reads, and to which it writes. This class
 * uses none of Cairn's connectors. A server starts when the first job needs it.
 */
final class LifecycleStores implements Closeable {
  private static final Pattern TEXT = Pattern.compile("(\\d+) (\\d+) (\\w+)");

  private final Path directory;
  private KafkaServer broker;
  private KafkaTopics topics;
  private PostgresServer database;

  /** A source and a sink that are tested together. */
  record Pair(From from, To to) {
    String place() {
      return (from + "_" + to).toLowerCase(Locale.ROOT);
    }

    boolean usesKafka() {
      return from == From.KAFKA || to == To.KAFKA || to == To.KAFKA_AT_LEAST_ONCE;
    }

    boolean usesDatabase() {
      return from == From.DEBEZIUM || Set.of(To.INSERTS, To.UPSERTS, To.DEBEZIUM).contains(to);
    }
  }

  /** A line of the committed output. */
  record Row(long id, long count, String version) {}

  LifecycleStores(Path directory) {
    this.directory = directory;
  }

  /** Creates a job's input and output, and returns the options of its submission that name them. */
  List<String> prepare(Pair pair) throws Exception {
    String place = pair.place();
    List<String> options =
        new ArrayList<>(
            List.of(
                "--set=from=" + pair.from(),
                "--set=to=" + pair.to(),
                "--set=place=" + place,
                "--set=files=" + directory.toUri()));
    Files.createDirectory(directory.resolve(place + "_in"));
    if (pair.usesKafka()) {
      if (broker == null) {
        broker = KafkaServer.start(directory);
        topics = new KafkaTopics(broker);
      }
      topics.create(place + "_in", 3);
      topics.create(place + "_out", 2);
      options.addAll(
          List.of("--set=kafka=" + broker.address(), "--library=" + KafkaServer.clientJar()));
    }
    if (pair.usesDatabase()) {
      if (database == null) {
        assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        // A submission may have let JDBC look for its drivers in the class loader of a job.
        Class.forName("org.postgresql.Driver");
        database = PostgresServer.start(directory);
      }
      database.execute("create table %s_in (id bigint primary key)".formatted(place));
      String key = pair.to() == To.INSERTS ? "" : "primary key";
      database.execute("create table %s_out (id bigint %s, text text)".formatted(place, key));
      options.add("--set=database=" + database.url());
      DebeziumIT.libraries(pair.to() == To.DEBEZIUM)
          .forEach(jar -> options.add("--library=" + jar));
    }
    return options;
  }

  /** Adds a number to a job's input. */
  void write(Pair pair, long id) throws Exception {
    String place = pair.place() + "_in";
    String json = "{\"id\":" + id + "}\n";
    Path files = directory.resolve(place);
    switch (pair.from()) {
      case KAFKA -> topics.write(place, json);
      case DIRECTORY ->
          Files.move(
              Files.writeString(files.resolve("next.tmp"), json), files.resolve(id + ".jsonl"));
      case LOG ->
          Files.writeString(
              files.resolve("app.log"), json, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      case DEBEZIUM -> database.execute("insert into %s values (%d)".formatted(place, id));
      case GENERATOR -> {}
    }
  }

  List<Row> committed(Pair pair) throws Exception {
    String place = pair.place() + "_out";
    List<String> lines =
        switch (pair.to()) {
          case KAFKA, KAFKA_AT_LEAST_ONCE -> topics.committed(place);
          case FILES -> ConnectorTest.committed(directory.resolve(place));
          case INSERTS, UPSERTS, DEBEZIUM -> database.execute("select text from " + place);
        };
    return lines.stream()
        .map(line -> TEXT.matcher(line).results().findFirst().orElseThrow())
        .map(
            text ->
                new Row(
                    Long.parseLong(text.group(1)), Long.parseLong(text.group(2)), text.group(3)))
        .toList();
  }

  /** Returns a condition that holds once the replication slot has passed the log's present end. */
  Await.Condition slotHasMovedOn() throws SQLException {
    String end = database.execute("select pg_current_wal_lsn()").get(0);
    String query = "select 1 from pg_replication_slots where confirmed_flush_lsn > '" + end + "'";
    return () -> !database.execute(query).isEmpty();
  }

  @Override
  @SuppressWarnings("try") // The servers only have to be closed.
  public void close() throws IOException {
    try (PostgresServer first = database;
        KafkaServer second = broker) {
      if (topics != null) {
        topics.close();
      }
    }
  }
}

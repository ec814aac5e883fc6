package io.cairn.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.cli.admin.JobSubmission;
import io.cairn.cli.cluster.ClusterPlan;
import io.cairn.cli.cluster.LocalCluster;
import io.cairn.cli.demo.JobJar;
import io.cairn.connect.ChangesJob.Order;
import io.cairn.servers.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connectors that others have written, in a cluster whose agents and database are killed. */
@Tag("slow")
class DebeziumIT {
  private static final Logger log = LoggerFactory.getLogger(DebeziumIT.class);
  private static final Duration BOUND = Duration.ofMinutes(3);

  /** What a build would put into the job's jar. */
  private static final Pattern LIBRARIES =
      Pattern.compile(
          "connect-|kafka-clients|debezium|sketches|protobuf|postgresql|jackson-(core|databind|ann)"
              + "|hibernate|jakarta|jboss|classmate|byte-buddy|jaxb|txw2|istack|antlr4|agroal");

  /** Rows of one transaction. */
  private static final int ROWS = 3;

  @TempDir Path directory;
  private PostgresServer database;
  private int written;

  @Test
  void eachChangeOfATableIsReadOnceAndWrittenToAnother() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    ClusterPlan plan = ClusterPlan.small("connect", ClusterPlan.Store.FILE, false);
    try (PostgresServer server = PostgresServer.start(directory);
        LocalCluster cluster = LocalCluster.create(plan, log::info)) {
      database = server;
      sql("create table orders (id int primary key, article text)");
      sql("create table copies (id int primary key, article text)");
      cluster.start();
      var unused =
          new JobSubmission(
                  jar(),
                  ChangesJob.class.getName(),
                  "changes",
                  Map.of("database", server.url(), "output", directory.toUri().toString()),
                  new JobSubmission.Policy(1_000, 120_000, 3, 200))
              .send(cluster.admin());
      until(
          cluster,
          () -> !sql("select 1 from pg_stat_replication where state = 'streaming'").isEmpty());
      for (int kill = 0; kill < 2; kill++) {
        writeUntilCommitted(cluster);
        cluster.agents().forEach(cluster::kill);
        cluster.agents().forEach(cluster::restart);
      }
      writeUntilCommitted(cluster);
      server.crash();
      writeUntilCommitted(cluster);

      List<Integer> all = IntStream.rangeClosed(1, written).boxed().toList();
      until(cluster, () -> lines().contains(written));
      assertEquals(all, lines());
      until(cluster, () -> sql("select id from copies").contains(written));
      assertEquals(all, sql("select id from copies natural join orders order by id"));
    }
  }

  /** The connector keeps such a failure for its next records, and says that these are written. */
  @Test
  void whatTheDatabaseHasNotTakenDoesNotCountAsWritten() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    try (PostgresServer server = PostgresServer.start(directory)) {
      database = server;
      sql("create table copies (id int primary key check (id < 2), article text)");
      Connector copies = ChangesJob.copies(server.url());
      Map<String, String> settings = copies.settings("copies");
      settings.put("topics", "copies");
      Writer writer = Writer.start(copies, settings, 0, 1);
      try {
        writer.put(List.of(order(1)));
        assertTrue(writer.flush());
        writer.put(List.of(order(2)));
        assertThrows(ConnectException.class, writer::flush);
      } finally {
        writer.stop();
      }
      assertEquals(List.of(1), sql("select id from copies"));
    }
  }

  private static SinkRecord order(int id) {
    StructForm<Order> form = StructForm.of(Order.class, List.of("id"));
    Order order = new Order(id, "a");
    return new SinkRecord(
        "copies", 0, form.key(), form.keyOf(order), form.schema(), form.value(order), id);
  }

  private Path jar() throws IOException {
    List<Path> places =
        new ArrayList<>(List.of(Path.of("target/test-classes"), Path.of("target/classes")));
    Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .filter(place -> LIBRARIES.matcher(place.getFileName().toString()).lookingAt())
        .forEach(places::add);
    return JobJar.pack(directory.resolve("job.jar"), places);
  }

  /** Writes on until new rows have come out twice; others are under way then. */
  private void writeUntilCommitted(LocalCluster cluster) throws Exception {
    for (int checkpoint = 0; checkpoint < 2; checkpoint++) {
      int before = written;
      until(
          cluster,
          () -> {
            sql(
                "insert into orders select n, 'Maß ' || n from generate_series(%d, %d) n"
                    .formatted(written + 1, written + ROWS));
            written += ROWS;
            return lines().stream().anyMatch(id -> id > before);
          });
    }
  }

  private List<Integer> lines() throws IOException {
    return ConnectorTest.committed(directory).stream().map(Integer::valueOf).sorted().toList();
  }

  /** The first column of its answer, if it has one. */
  private List<Integer> sql(String sql) throws SQLException {
    List<Integer> numbers = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(database.url());
        Statement statement = connection.createStatement()) {
      ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
      while (rows != null && rows.next()) {
        numbers.add(rows.getInt(1));
      }
    }
    return numbers;
  }

  private static void until(LocalCluster cluster, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + BOUND.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("not in time: " + cluster.admin().get("jobs/changes"));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }
}

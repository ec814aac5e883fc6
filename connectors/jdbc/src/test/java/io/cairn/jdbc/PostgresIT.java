package io.cairn.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.api.Job;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.local.LocalJob;
import io.cairn.servers.PostgresServer;
import io.cairn.testing.SinkContract;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On PostgreSQL, which crashes while a job writes. */
@Tag("slow")
class PostgresIT {
  private static final int RECORDS = 20_000;
  @TempDir static Path directory;
  private static PostgresServer server;

  record Reading(long number, String name, Instant moment, UUID uniqueId) {
    static Reading of(long number) {
      return new Reading(
          number, "it's ä " + number, Instant.ofEpochSecond(number), new UUID(1, number));
    }
  }

  @BeforeAll
  static void start() throws Exception {
    // The driver asserts that no connection breaks in the middle of a batch; agents run without.
    PostgresIT.class.getClassLoader().setPackageAssertionStatus("org.postgresql", false);
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    server = PostgresServer.start(directory);
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  private static void table(String name, String more) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "create table %s (number bigint %s, name text, moment timestamptz, unique_id uuid)"
              .formatted(name, more));
    }
  }

  private static List<Reading> rows(String table) throws SQLException {
    List<Reading> rows = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery("select * from " + table + " order by number")) {
      while (found.next()) {
        rows.add(
            new Reading(
                found.getLong(1),
                found.getString(2),
                found.getTimestamp(3).toInstant(),
                found.getObject(4, UUID.class)));
      }
    }
    return rows;
  }

  @Test
  void keepsWhatSinksPromise() throws Exception {
    table("contract", "");

    SinkContract.check(
        Database.at(server.url()).insert(Reading.class, "contract"),
        number -> Reading.of(number),
        () -> rows("contract"));
  }

  @Test
  void isExactThoughTheDatabaseCrashes() throws Exception {
    table("crashes", "primary key");
    Job job =
        (define, arguments) ->
            define
                .source(
                    "numbers",
                    1,
                    () -> new GeneratorSource<>(Reading::of, RECORDS, 2_500),
                    Serializers.records(Reading.class))
                .sink("out", 1, Database.at(server.url()).insert(Reading.class, "crashes"));

    try (LocalJob running = LocalJob.start(job, Map.of())) {
      for (int crash = 1; crash <= 3; crash++) {
        int before = rows("crashes").size();
        while (rows("crashes").size() == before) {
          Thread.onSpinWait();
        }
        server.crash();
      }
      running.awaitEnd();
    }

    assertEquals(LongStream.range(0, RECORDS).mapToObj(Reading::of).toList(), rows("crashes"));
  }
}

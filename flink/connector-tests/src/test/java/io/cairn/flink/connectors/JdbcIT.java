package io.cairn.flink.connectors;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.servers.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.Driver;

/** Runs the table sink of Flink's JDBC connector with a real PostgreSQL. */
@Tag("full")
class JdbcIT {
  @ParameterizedTest
  @EnumSource
  void upsertsAreExactUnderFaults(RunningJob.Place place, @TempDir Path directory)
      throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    // DriverManager looks for drivers only once, and may have done so with another job's libraries.
    try (PostgresServer postgres = PostgresServer.start(directory);
        Connection connection = new Driver().connect(postgres.url(), new Properties());
        Statement sql = connection.createStatement()) {
      var input = new org.apache.flink.core.fs.Path(directory.resolve("input").toUri());
      new SinkTrial(input, new Tables(postgres.url(), sql), List.of("postgresql")).check(place);
    }
  }

  /** Stores each line with its count, so that the primary key cannot hide a repeated line. */
  private record Tables(String url, Statement sql) implements SinkTrial.Destination {
    @Override
    public void write(DataStream<String> lines, String name) throws SQLException {
      sql.execute("CREATE TABLE " + name + " (line TEXT PRIMARY KEY, times BIGINT)");
      var tables = StreamTableEnvironment.create(lines.getExecutionEnvironment());
      tables.createTemporaryView("lines", lines);
      // Only checkpoints flush the sink, so a kill loses the rows that it has buffered.
      tables.executeSql(
          """
          CREATE TABLE counts (line STRING PRIMARY KEY NOT ENFORCED, times BIGINT)
          WITH ('connector' = 'jdbc', 'url' = '%s', 'table-name' = '%s',
            'sink.buffer-flush.max-rows' = '100000', 'sink.buffer-flush.interval' = '1 h')
          """
              .formatted(url, name));
      tables
          .createStatementSet()
          .addInsertSql("INSERT INTO counts SELECT f0, COUNT(*) FROM lines GROUP BY f0")
          .attachAsDataStream();
    }

    @Override
    public List<String> read(String name) throws SQLException {
      List<String> lines = new ArrayList<>();
      try (ResultSet rows = sql.executeQuery("SELECT line, times FROM " + name)) {
        while (rows.next()) {
          lines.addAll(Collections.nCopies(rows.getInt(2), rows.getString(1)));
        }
      }
      return lines;
    }
  }
}

package io.cairn.benchmarks.ageing;

import io.cairn.agent.Directories;
import io.cairn.benchmarks.ageing.VisitsJob.Total;
import io.cairn.servers.PostgresServer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The PostgreSQL server to which the jobs write. This class is thread-safe. */
final class OutputTable implements Closeable {
  private final Path directory;
  private final PostgresServer server;

  private OutputTable(Path directory, PostgresServer server) {
    this.directory = directory;
    this.server = server;
  }

  static OutputTable start() throws IOException, InterruptedException, SQLException {
    Path directory = Files.createTempDirectory("cairn-ageing-database-");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    OutputTable table = new OutputTable(directory, PostgresServer.start(directory));
    // The tables have no key, so a repeated row stays visible.
    try (Connection connection = DriverManager.getConnection(table.url());
        Statement create = connection.createStatement()) {
      create.execute(
          "create table %s (run text, first bigint, page bigint, weight bigint)"
              .formatted(VisitsJob.TABLE));
      create.execute("create table %s (run text, number bigint)".formatted(DeliveryJob.TABLE));
    } catch (SQLException e) {
      table.close();
      throw e;
    }
    return table;
  }

  String url() {
    return server.url();
  }

  /** Returns how many marks the sinks have left in the database. */
  long marks() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url());
        Statement select = connection.createStatement();
        ResultSet count = select.executeQuery("select count(*) from cairn_outbox")) {
      return count.next() ? count.getLong(1) : 0;
    }
  }

  /** Returns the rows of one job, ordered by window and page. */
  List<Total> rows(String run) throws SQLException {
    String sql = "select first, page, weight from %s where run = ? order by first, page";
    try (Connection connection = DriverManager.getConnection(url());
        PreparedStatement select = connection.prepareStatement(sql.formatted(VisitsJob.TABLE))) {
      select.setString(1, run);
      List<Total> rows = new ArrayList<>();
      try (ResultSet found = select.executeQuery()) {
        while (found.next()) {
          rows.add(new Total(run, found.getLong(1), found.getLong(2), found.getLong(3)));
        }
      }
      return rows;
    }
  }

  /** Returns the numbers that one {@link DeliveryJob} has written. */
  List<String> numbers(String run) throws SQLException {
    String sql = "select number from %s where run = ?".formatted(DeliveryJob.TABLE);
    try (Connection connection = DriverManager.getConnection(url());
        PreparedStatement select = connection.prepareStatement(sql)) {
      select.setString(1, run);
      List<String> numbers = new ArrayList<>();
      try (ResultSet found = select.executeQuery()) {
        while (found.next()) {
          numbers.add(found.getString(1));
        }
      }
      return numbers;
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    Directories.delete(directory);
  }
}

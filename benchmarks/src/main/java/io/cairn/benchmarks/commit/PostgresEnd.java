package io.cairn.benchmarks.commit;

import io.cairn.agent.Directories;
import io.cairn.servers.PostgresServer;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A database with the job's table, and a reader that writes down when each row became visible. */
final class PostgresEnd implements Closeable {
  private static final long POLL_MILLIS = 2;

  private final PostgresServer server;
  private final Path directory;
  private final Thread reader;
  private volatile boolean closed;

  private PostgresEnd(PostgresServer server, Path directory, Path file) {
    this.directory = directory;
    this.server = server;
    this.reader = new Thread(() -> read(file), "postgres-reader");
  }

  /** Starts the server and the reader. If the reader fails, the samples stop arriving. */
  static PostgresEnd start(Path samples) throws IOException, InterruptedException {
    // The server may run as another user, to whom the benchmark's directory is closed.
    Path directory = Files.createTempDirectory("cairn-bench-postgres-");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    PostgresServer server = PostgresServer.start(directory);
    try {
      server.execute("CREATE TABLE sampled (due bigint)");
      // Flink's exactly-once sink needs this setting, which takes a restart.
      server.execute("ALTER SYSTEM SET max_prepared_transactions = 100");
      server.crash();
    } catch (SQLException e) {
      server.close();
      throw new IOException("the table could not be created", e);
    }
    PostgresEnd end = new PostgresEnd(server, directory, samples.resolve("reader"));
    end.reader.start();
    return end;
  }

  String url() {
    return server.url();
  }

  private void read(Path file) {
    try (Writer out = Files.newBufferedWriter(file);
        Connection connection =
            DriverManager.getConnection(url() + "&options=-c%20synchronous_commit=off");
        PreparedStatement take = connection.prepareStatement("DELETE FROM sampled RETURNING due")) {
      for (; !closed; Thread.sleep(POLL_MILLIS)) {
        try (ResultSet rows = take.executeQuery()) {
          long now = System.currentTimeMillis();
          while (rows.next()) {
            out.write(rows.getLong(1) + " " + now + "\n");
          }
        }
        out.flush();
      }
    } catch (IOException | SQLException | InterruptedException e) {
      if (!closed) {
        throw new IllegalStateException("the reader of PostgreSQL has failed", e);
      }
    }
  }

  @Override
  public void close() throws IOException {
    closed = true;
    server.close();
    Directories.delete(directory);
  }
}

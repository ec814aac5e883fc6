package io.cairn.servers;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Runs the locally installed PostgreSQL for tests, with a fresh database on a loopback port.
 * PostgreSQL refuses to run as root. If the tests run as root, the server is therefore started as
 * the user {@code postgres}. This class is not thread-safe.
 */
public final class PostgresServer implements Closeable {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final String READY = "ready to accept connections";

  private final Path parent;
  private final Path data;
  private final int port;
  private ChildProcess process;

  private PostgresServer(Path parent, Path data, int port) throws IOException {
    this.parent = parent;
    this.data = data;
    this.port = port;
    this.process = run();
  }

  /** Returns whether PostgreSQL is installed. */
  public static boolean possible() {
    return Files.isDirectory(VERSIONS);
  }

  /**
   * Creates a database, starts the server and waits until it is ready.
   *
   * @param parent the directory in which the data directory and the log are created. It must be
   *     accessible to all users.
   */
  public static PostgresServer start(Path parent) throws IOException, InterruptedException {
    Path data = Files.createDirectory(parent.resolve("postgres"));
    if (isRoot()) {
      Launch.of("chown", "postgres", data.toString())
          .run(ServerProcess.START_BOUND)
          .requireSuccess();
    }
    asUser(Launch.of(program("initdb"), "-D", data.toString(), "-U", "cairn", "-A", "trust"))
        .run(ServerProcess.START_BOUND)
        .requireSuccess();
    return new PostgresServer(parent, data, FreePorts.find(1).get(0));
  }

  private static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  private static String program(String name) throws IOException {
    try (DirectoryStream<Path> versions = Files.newDirectoryStream(VERSIONS)) {
      for (Path version : versions) {
        return version.resolve("bin").resolve(name).toString();
      }
    }
    throw new IOException("there is no PostgreSQL in " + VERSIONS);
  }

  /** Makes a program run as PostgreSQL's user, in a working directory that this user can access. */
  static Launch asUser(Launch launch) {
    launch.in(Path.of("/"));
    return isRoot() ? launch.through(List.of("runuser", "-u", "postgres", "--")) : launch;
  }

  private ChildProcess run() throws IOException {
    Launch launch =
        Launch.of(
            program("postgres"),
            "-D",
            data.toString(),
            "-p",
            "" + port,
            "-k",
            "",
            "-c",
            "listen_addresses=127.0.0.1",
            "-c",
            "wal_level=logical"); // Connectors for change data capture need this.
    launch.endingWithParent(Signal.QUIT).errorsAsOutput().readyWhen(line -> line.contains(READY));
    return ServerProcess.start(asUser(launch), "postgres", parent);
  }

  /** Returns the JDBC URL of the database, for the user {@code cairn} without a password. */
  public String url() {
    // DriverManager searches only once, and may have done so with the class loader of a job.
    ServiceLoader.load(Driver.class, PostgresServer.class.getClassLoader()).forEach(driver -> {});
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=cairn";
  }

  /** Returns the server's port on 127.0.0.1. */
  public int port() {
    return port;
  }

  /** Executes a statement, and returns the first column of its rows, if it has any. */
  @CanIgnoreReturnValue
  public List<String> execute(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null) {
      while (rows != null && rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  /** Simulates a crash, which aborts all connections and transactions, and restarts the server. */
  public void crash() throws IOException, InterruptedException {
    close();
    process = run();
  }

  @Override
  public void close() throws IOException {
    ServerProcess.end(process);
  }
}

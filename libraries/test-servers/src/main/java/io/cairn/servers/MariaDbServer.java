package io.cairn.servers;

import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the locally installed MariaDB for tests, with a fresh database on a loopback port. The
 * server ends together with this process. This class is not thread-safe.
 */
public final class MariaDbServer implements Closeable {
  private static final Path SERVER = Path.of("/usr/sbin/mariadbd");
  private static final String READY = "ready for connections";

  private final Path parent;
  private final Path data;
  private final int port;
  private ChildProcess process;

  private MariaDbServer(Path parent, Path data, int port) throws IOException {
    this.parent = parent;
    this.data = data;
    this.port = port;
    this.process = run();
  }

  /** Returns whether MariaDB is installed. */
  public static boolean possible() {
    return Files.isExecutable(SERVER);
  }

  /**
   * Creates a database, starts the server and waits until it is ready.
   *
   * @param parent the directory in which the data directory and the log are created
   */
  public static MariaDbServer start(Path parent) throws IOException, InterruptedException {
    Path data = Files.createDirectory(parent.resolve("mariadb"));
    List<String> command = new ArrayList<>(List.of("mariadb-install-db"));
    command.addAll(options(data));
    command.addAll(List.of("--auth-root-authentication-method=normal", "--skip-test-db"));
    Launch.of(command).run(ServerProcess.START_BOUND).requireSuccess();
    Files.writeString(
        data.resolve("init.sql"), "create database if not exists cairn character set utf8mb4;\n");
    return new MariaDbServer(parent, data, FreePorts.find(1).get(0));
  }

  private static List<String> options(Path data) {
    return List.of(
        "--no-defaults",
        "--user=" + System.getProperty("user.name"),
        "--datadir=" + data,
        "--innodb-log-file-size=16M");
  }

  private ChildProcess run() throws IOException {
    List<String> command = new ArrayList<>(List.of(SERVER.toString()));
    command.addAll(options(data));
    command.addAll(
        List.of(
            "--bind-address=127.0.0.1",
            "--port=" + port,
            "--socket=socket", // A relative path, because the path of a socket must be short.
            "--skip-name-resolve",
            "--init-file=" + data.resolve("init.sql")));
    Launch launch =
        Launch.of(command)
            .endingWithParent(Signal.KILL)
            .errorsAsOutput()
            .readyWhen(line -> line.contains(READY));
    return ServerProcess.start(launch, "mariadb", parent);
  }

  /** Returns the JDBC URL of the database {@code cairn}, for the user root without a password. */
  public String url() {
    return "jdbc:mariadb://127.0.0.1:" + port + "/cairn?user=root";
  }

  /** Kills the server and starts it again. */
  public void crash() throws IOException {
    close();
    process = run();
  }

  @Override
  public void close() throws IOException {
    ServerProcess.end(process);
  }
}

package io.cairn.servers;

import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs the locally installed PgBouncer for tests, in front of a {@link PostgresServer}. It uses
 * transaction pooling with a single server connection, which all clients share. PgBouncer ends
 * together with this process.
 */
public final class PgBouncerServer implements Closeable {
  private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");
  private static final String READY = "process up";

  private final ChildProcess process;
  private final int port;

  private PgBouncerServer(ChildProcess process, int port) {
    this.process = process;
    this.port = port;
  }

  /** Returns whether PgBouncer is installed. */
  public static boolean possible() {
    return Files.isExecutable(PROGRAM);
  }

  /**
   * Starts PgBouncer and waits until it is ready.
   *
   * @param directory the directory for its configuration, which must be accessible to all users
   */
  public static PgBouncerServer start(Path directory, PostgresServer behind) throws IOException {
    int port = FreePorts.find(1).get(0);
    Path users = Files.writeString(directory.resolve("pgbouncer.users"), "\"cairn\" \"\"\n");
    String settings =
        """
        [databases]
        * = host=127.0.0.1 port=%d
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        auth_type = trust
        auth_file = %s
        pool_mode = transaction
        default_pool_size = 1
        ignore_startup_parameters = extra_float_digits
        """
            .formatted(behind.port(), port, users);
    Path file = Files.writeString(directory.resolve("pgbouncer.ini"), settings);
    Launch launch =
        Launch.of(PROGRAM.toString(), file.toString())
            .endingWithParent(Signal.KILL)
            .errorsAsOutput()
            .readyWhen(line -> line.contains(READY));
    return new PgBouncerServer(
        ServerProcess.start(PostgresServer.asUser(launch), "pgbouncer", directory), port);
  }

  /** Returns the JDBC URL that reaches the database through the pool. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=cairn";
  }

  @Override
  public void close() throws IOException {
    ServerProcess.end(process);
  }
}

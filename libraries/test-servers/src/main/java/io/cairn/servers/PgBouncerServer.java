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
 * The PgBouncer that is installed here, in front of a {@link PostgresServer}. All clients share one
 * connection to the server, which each has for one transaction. It ends with this process.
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

  /** Whether it is installed. */
  public static boolean possible() {
    return Files.isExecutable(PROGRAM);
  }

  /**
   * Serves when this returns.
   *
   * @param directory for its settings, which everybody can enter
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

  /** Where drivers find the server's database through the pool. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=cairn";
  }

  @Override
  public void close() throws IOException {
    ServerProcess.end(process);
  }
}

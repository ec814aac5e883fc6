package io.cairn.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.process.FreePorts;
import java.io.BufferedReader;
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

  private final Process process;
  private final int port;

  private PgBouncerServer(Process process, int port) {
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
    Process started = PostgresServer.untilInputEnds("KILL", PROGRAM.toString(), file.toString());
    BufferedReader out = started.inputReader(UTF_8);
    StringBuilder said = new StringBuilder();
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.contains(READY)) {
        Thread drain = new Thread(() -> out.lines().forEach(each -> {}), "pgbouncer-output");
        drain.setDaemon(true);
        drain.start();
        return new PgBouncerServer(started, port);
      }
      said.append(line).append('\n');
      if (line.contains("FATAL")) {
        started.getOutputStream().close(); // The shell keeps the output open until then.
      }
    }
    throw new IOException("PgBouncer has ended: " + said);
  }

  /** Where drivers find the server's database through the pool. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=cairn";
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    try {
      int unused = process.waitFor();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}

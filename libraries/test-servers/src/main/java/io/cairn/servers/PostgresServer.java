package io.cairn.servers;

import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The PostgreSQL that is installed here, at a port of the loopback address, with a database of its
 * own. It refuses to run as root, so then it runs as its own user. Of one thread.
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

  /** Whether it is installed. */
  public static boolean possible() {
    return Files.isDirectory(VERSIONS);
  }

  /**
   * Makes a database and serves it when this returns.
   *
   * @param parent of its directory and its log, which everybody can enter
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

  /** Runs a program as PostgreSQL's user, in a directory that this user can enter. */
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
            "wal_level=logical"); // so that connectors can read its changes
    launch.endingWithParent(Signal.QUIT).errorsAsOutput().readyWhen(line -> line.contains(READY));
    return ServerProcess.start(asUser(launch), "postgres", parent);
  }

  /** Where drivers find its database; the user is {@code cairn}, without a password. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=cairn";
  }

  /** Its port at 127.0.0.1. */
  public int port() {
    return port;
  }

  /** Ends all connections and transactions, as a crash does, and starts it again. */
  public void crash() throws IOException, InterruptedException {
    close();
    process = run();
  }

  @Override
  public void close() throws IOException {
    ServerProcess.end(process);
  }
}

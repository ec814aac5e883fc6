package io.cairn.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.process.FreePorts;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The PostgreSQL that is installed here, at a port of the loopback address, with a database of its
 * own. It refuses to run as root, so then it runs as its own user. Of one thread.
 */
public final class PostgresServer implements Closeable {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final String READY = "ready to accept connections";

  /** Ends the server when our end of its input is closed, however we end. */
  private static final String UNTIL_INPUT_ENDS =
      "\"$@\" & server=$!; cat >/dev/null; kill -%s $server; wait $server";

  private final Path data;
  private final int port;
  private Process process;

  private PostgresServer(Path data, int port) throws IOException {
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
   * @param parent of its directory, which everybody can enter
   */
  public static PostgresServer start(Path parent) throws IOException, InterruptedException {
    Path data = Files.createDirectory(parent.resolve("postgres"));
    if (isRoot()) {
      wait(new ProcessBuilder("chown", "postgres", data.toString()));
    }
    wait(
        new ProcessBuilder(
            asUser(program("initdb"), "-D", data.toString(), "-U", "cairn", "-A", "trust")));
    return new PostgresServer(data, FreePorts.find(1).get(0));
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

  private static List<String> asUser(String... command) {
    List<String> all = new ArrayList<>();
    if (isRoot()) {
      all.addAll(List.of("runuser", "-u", "postgres", "--"));
    }
    all.addAll(List.of(command));
    return all;
  }

  private static void wait(ProcessBuilder command) throws IOException, InterruptedException {
    Process process = command.redirectErrorStream(true).directory(Path.of("/").toFile()).start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(command.command() + " failed: " + said);
    }
  }

  /** Starts a server as PostgreSQL's user. It gets the signal when its input is closed. */
  static Process untilInputEnds(String signal, String... server) throws IOException {
    List<String> command = asUser("sh", "-c", UNTIL_INPUT_ENDS.formatted(signal), "sh");
    command.addAll(List.of(server));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .directory(Path.of("/").toFile())
        .start();
  }

  private Process run() throws IOException {
    Process started =
        untilInputEnds(
            "QUIT",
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
    BufferedReader out = started.inputReader(UTF_8);
    StringBuilder said = new StringBuilder();
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.contains(READY)) {
        Thread drain = new Thread(() -> out.lines().forEach(each -> {}), "postgres-output");
        drain.setDaemon(true);
        drain.start();
        return started;
      }
      said.append(line).append('\n');
    }
    throw new IOException("PostgreSQL has ended: " + said);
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
    process.getOutputStream().close();
    try {
      int unused = process.waitFor();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}

package io.cairn.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.process.FreePorts;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The MariaDB that is installed here, at a port of the loopback address, with a database of its
 * own. It ends with this process. One thread uses it.
 */
public final class MariaDbServer implements Closeable {
  private static final Path SERVER = Path.of("/usr/sbin/mariadbd");
  private static final String READY = "ready for connections";

  /** Ends the server when our end of its input is closed, however we end. */
  private static final String UNTIL_INPUT_ENDS =
      "\"$@\" & server=$!; cat >/dev/null; kill -KILL $server; wait $server";

  private final Path data;
  private final int port;
  private Process process;

  private MariaDbServer(Path data, int port) throws IOException {
    this.data = data;
    this.port = port;
    this.process = run();
  }

  /** Whether it is installed. */
  public static boolean possible() {
    return Files.isExecutable(SERVER);
  }

  /**
   * Makes a database and serves it when this returns.
   *
   * @param parent of its directory
   */
  public static MariaDbServer start(Path parent) throws IOException, InterruptedException {
    Path data = Files.createDirectory(parent.resolve("mariadb"));
    List<String> command = new ArrayList<>(List.of("mariadb-install-db"));
    command.addAll(options(data));
    command.addAll(List.of("--auth-root-authentication-method=normal", "--skip-test-db"));
    Process install = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(install.getInputStream().readAllBytes(), UTF_8);
    if (install.waitFor() != 0) {
      throw new IOException(command + " failed: " + said);
    }
    Files.writeString(
        data.resolve("init.sql"), "create database if not exists cairn character set utf8mb4;\n");
    return new MariaDbServer(data, FreePorts.find(1).get(0));
  }

  private static List<String> options(Path data) {
    return List.of(
        "--no-defaults",
        "--user=" + System.getProperty("user.name"),
        "--datadir=" + data,
        "--innodb-log-file-size=16M");
  }

  private Process run() throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", UNTIL_INPUT_ENDS, "sh"));
    command.add(SERVER.toString());
    command.addAll(options(data));
    command.addAll(
        List.of(
            "--bind-address=127.0.0.1",
            "--port=" + port,
            "--socket=socket", // It is relative, because the path of a socket must be short.
            "--skip-name-resolve",
            "--init-file=" + data.resolve("init.sql")));
    Process started = new ProcessBuilder(command).redirectErrorStream(true).start();
    BufferedReader out = started.inputReader(UTF_8);
    StringBuilder said = new StringBuilder();
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.contains(READY)) {
        Thread drain = new Thread(() -> out.lines().forEach(each -> {}), "mariadb-output");
        drain.setDaemon(true);
        drain.start();
        return started;
      }
      said.append(line).append('\n');
      if (line.endsWith("Aborting")) {
        started.getOutputStream().close(); // The shell keeps the output open until then.
      }
    }
    throw new IOException("MariaDB has ended: " + said);
  }

  /** Where drivers find its database {@code cairn}; the user is root, without a password. */
  public String url() {
    return "jdbc:mariadb://127.0.0.1:" + port + "/cairn?user=root";
  }

  /** Kills the server, and starts it again. */
  public void crash() throws IOException {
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

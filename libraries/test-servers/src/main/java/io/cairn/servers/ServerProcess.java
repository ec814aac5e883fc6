package io.cairn.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A Java process that serves. It ends with us, however we end. Of one thread. */
final class ServerProcess implements Closeable {
  private static final long END_SECONDS = 10;
  private static final String READY = "ready";
  private static final Path SESSION = Path.of("/usr/bin/setsid");

  private final Process process;
  private final String said;

  private ServerProcess(Process process, String said) {
    this.process = process;
    this.said = said;
  }

  /**
   * Starts one and returns when it says that it is ready.
   *
   * @param prefix what starts Java
   * @param main by its name, as its libraries are not ours
   * @param log where its errors go
   */
  static ServerProcess start(
      List<String> prefix, List<String> jvm, String main, List<String> arguments, Path log)
      throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(jvm);
    command.addAll(List.of("-cp", classPath(), main));
    command.addAll(arguments);
    Process process = new ProcessBuilder(inOwnSession(command)).redirectError(log.toFile()).start();
    BufferedReader out = process.inputReader(UTF_8);
    String line = out.readLine();
    while (line != null && !line.startsWith(READY)) {
      line = out.readLine();
    }
    if (line == null) {
      throw new IOException(main + " has ended; see " + log);
    }
    Thread drain = new Thread(() -> discard(out), "server-output");
    drain.setDaemon(true);
    drain.start();
    return new ServerProcess(process, line.substring(READY.length()).strip());
  }

  private static void discard(BufferedReader out) {
    try {
      out.transferTo(Writer.nullWriter());
    } catch (IOException closed) {
      return; // Killing the process closes the stream.
    }
  }

  /**
   * The same command in a session of its own, where the machine has the tool. Linux shares the
   * processors out by session, and each process of a local cluster has one: a server in that of the
   * tests would get a small part of what one of its clients gets.
   */
  private static List<String> inOwnSession(List<String> command) {
    List<String> all = new ArrayList<>(command);
    if (Files.isExecutable(SESSION)) {
      all.add(0, SESSION.toString());
    }
    return all;
  }

  /** That of the servers, which is not ours, and these classes. */
  private static String classPath() throws IOException {
    try (InputStream in = ServerProcess.class.getResourceAsStream("classpath.txt")) {
      if (in == null) {
        throw new IOException("classpath.txt is missing: build the module test-servers with Maven");
      }
      String own =
          ServerProcess.class.getProtectionDomain().getCodeSource().getLocation().getPath();
      return own + File.pathSeparator + new String(in.readAllBytes(), UTF_8).strip();
    }
  }

  /** For the mains: says what the starter wants to know. */
  static void ready(String what) {
    System.out.println(READY + " " + what);
  }

  /** For the mains: ends this process when the one that started it is gone. */
  static void endWithParent() {
    Thread thread =
        new Thread(
            () -> {
              try {
                while (System.in.read() >= 0) {}
              } catch (IOException gone) {
                System.err.println(gone);
              }
              Runtime.getRuntime().halt(0);
            },
            "parent");
    thread.setDaemon(true);
    thread.start();
  }

  /** What it said when it was ready. */
  String said() {
    return said;
  }

  /** STOP or CONT. */
  void signal(String name) throws IOException, InterruptedException {
    int code =
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
    if (code != 0) {
      throw new IOException("kill -" + name + " ended with " + code);
    }
  }

  /** Ends it at once. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void close() throws IOException {
    process.destroy();
    try {
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}

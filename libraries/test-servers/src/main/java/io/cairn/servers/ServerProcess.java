package io.cairn.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Starts and stops the processes of test servers. This class holds their common time limits. For
 * servers that are written in Java, it also builds the class path.
 */
final class ServerProcess {
  /**
   * The time limit for starting a server. A start normally takes seconds, but it takes far longer
   * on a busy machine.
   */
  static final Duration START_BOUND = Duration.ofMinutes(8);

  /** How long to wait for a server to end after it has been asked to stop. It is then killed. */
  static final Duration STOP_BOUND = Duration.ofSeconds(10);

  private static final String READY = "ready ";

  private ServerProcess() {}

  /**
   * Returns a {@link Launch} for a Java server that ends together with this process.
   *
   * @param main the simple name of a main class in this package. The class is given by name,
   *     because the libraries that it needs are not on this process's class path.
   */
  static Launch of(Jvm jvm, String main, List<String> arguments) throws IOException {
    String name = ServerProcess.class.getPackageName() + "." + main;
    return Launch.of(jvm.watchingParent().classPath(classPath()).command(name, arguments));
  }

  /** Starts a server that logs to {@code NAME.log}, and waits until it is ready. */
  static ChildProcess start(Launch launch, String name, Path directory) throws IOException {
    ChildProcess server = launch.inOwnSession().start(name, directory.resolve(name + ".log"));
    server.awaitReady(START_BOUND);
    return server;
  }

  /**
   * Ends a server that was launched with {@link Launch#endingWithParent}. Closing its standard
   * input has the same effect as the end of this process.
   */
  static void end(ChildProcess server) {
    server.closeInput();
    if (!server.awaitEnd(START_BOUND)) {
      server.kill();
    }
  }

  /** Returns the class path of a server: this module's classes and the servers' libraries. */
  static String classPath() throws IOException {
    try (InputStream in = ServerProcess.class.getResourceAsStream("classpath.txt")) {
      if (in == null) {
        throw new IOException("classpath.txt is missing: build the module test-servers with Maven");
      }
      String own =
          ServerProcess.class.getProtectionDomain().getCodeSource().getLocation().getPath();
      return own + File.pathSeparator + new String(in.readAllBytes(), UTF_8).strip();
    }
  }

  /**
   * Announces that the server is ready. A server's main class calls this in the server's own
   * process. The argument holds details for the parent process, such as the server's address.
   */
  static void ready(String what) {
    System.out.println(READY + what);
  }

  /** Returns the details that a server has passed to {@link #ready}. */
  static String readyDetails(ChildProcess server) {
    return server.readyLine().orElseThrow().substring(READY.length());
  }
}

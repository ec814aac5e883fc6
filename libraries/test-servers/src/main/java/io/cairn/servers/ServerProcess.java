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

/** What the servers have in common: their time limits, and the class path of those in Java. */
final class ServerProcess {
  /** A start takes some seconds on an idle machine, and many times that on a busy one. */
  static final Duration START_BOUND = Duration.ofMinutes(8);

  /** A server that has not ended after this time is killed. */
  static final Duration STOP_BOUND = Duration.ofSeconds(10);

  private static final String READY = "ready ";

  private ServerProcess() {}

  /**
   * The launch of a server in Java. It ends with this process.
   *
   * @param main the name of a class of this package, which cannot be loaded here
   */
  static Launch of(Jvm jvm, String main, List<String> arguments) throws IOException {
    String name = ServerProcess.class.getPackageName() + "." + main;
    return Launch.of(jvm.watchingParent().classPath(classPath()).command(name, arguments));
  }

  /** Starts a server with the log {@code NAME.log}, and returns when it serves. */
  static ChildProcess start(Launch launch, String name, Path directory) throws IOException {
    ChildProcess server = launch.inOwnSession().start(name, directory.resolve(name + ".log"));
    server.awaitReady(START_BOUND);
    return server;
  }

  /** Ends a server that was launched with {@link Launch#endingWithParent}. */
  static void end(ChildProcess server) {
    server.closeInput();
    if (!server.awaitEnd(START_BOUND)) {
      server.kill();
    }
  }

  /** The libraries of the servers, which are not on our class path, and these classes. */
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

  /** For the mains: says that the server is ready, and what its starter wants to know. */
  static void ready(String what) {
    System.out.println(READY + what);
  }

  /** What a server has passed to {@link #ready}. */
  static String said(ChildProcess server) {
    return server.readyLine().orElseThrow().substring(READY.length());
  }
}

package io.cairn.chaos;

import io.cairn.cli.CairnMain;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A process of Cairn with a configuration of its own; it ends with the test. Of one thread. */
final class LoneProcess implements AutoCloseable {
  private static final Duration START_BOUND = Duration.ofMinutes(5);
  private static final String METRICS = "metrics=";

  private final ChildProcess process;

  private LoneProcess(ChildProcess process) {
    this.process = process;
  }

  /**
   * Starts it.
   *
   * @param role coordinator or agent
   * @param yaml the whole configuration
   * @param directory of its configuration {@code NAME.yaml} and its log {@code NAME.log}
   */
  static LoneProcess start(String role, String name, String yaml, Path directory)
      throws IOException {
    return start(role, name, yaml, directory, Map.of());
  }

  /** The same with more in its environment. */
  static LoneProcess start(
      String role, String name, String yaml, Path directory, Map<String, String> environment)
      throws IOException {
    Path config = Files.writeString(directory.resolve(name + ".yaml"), yaml);
    Path log = directory.resolve(name + ".log");
    Files.deleteIfExists(log);
    return new LoneProcess(
        Jvm.ofCairn()
            .quick(192)
            .launch(CairnMain.class, role, "--config", config.toString())
            .inOwnSession()
            .with(environment)
            .start(name, log));
  }

  /** The configuration of another process, for one with this id and a data directory of its own. */
  static String like(Path config, String id, Path dataDir) throws IOException {
    return Files.readString(config)
        .replaceFirst("(?m)^id: .*$", "id: " + id)
        .replaceFirst("(?m)^dataDir: .*$", "dataDir: \"" + dataDir + "\"");
  }

  /** Waits for the line on standard output that says where it serves. */
  String awaitReady() throws IOException {
    return process.awaitReady(START_BOUND);
  }

  /** Waits until an agent is ready, and returns the {@code host:port} of its metrics. */
  String awaitMetricsAddress() throws IOException {
    String ready = awaitReady();
    return ready.substring(ready.indexOf(METRICS) + METRICS.length());
  }

  /** What it has written. */
  List<String> log() throws IOException {
    return process.log();
  }

  /** Waits until it has ended by itself; its exit code. */
  int awaitEnd() throws IOException {
    return process.awaitExitCode(FlightDelaysRun.BOUND);
  }

  boolean isAlive() {
    return process.alive();
  }

  @Override
  public void close() {
    process.kill();
  }
}

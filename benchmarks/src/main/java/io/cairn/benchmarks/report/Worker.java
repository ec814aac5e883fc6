package io.cairn.benchmarks.report;

import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A child process that runs measurements on request. The process is reused, so its code stays
 * JIT-compiled between measurements. Each line of its standard input is one request, which it
 * answers with the line {@code ran RATE}.
 */
public final class Worker implements AutoCloseable {
  private static final String ANSWER = "ran ";

  /** The timeout of one request. The longest measurements take several minutes. */
  private static final Duration BOUND = Duration.ofHours(1);

  private final ChildProcess process;

  /** Starts the process. Its output goes to the log file. */
  public Worker(List<String> command, Path log) throws IOException {
    this.process = Launch.of(command).start("worker", log);
  }

  /** Sends a request, waits for the answer, and returns the measured rate. */
  public double run(String request) throws IOException {
    process.tell(request);
    return Double.parseDouble(process.awaitLine(ANSWER, BOUND));
  }

  @Override
  public void close() {
    process.kill();
  }
}

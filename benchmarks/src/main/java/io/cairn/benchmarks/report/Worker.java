package io.cairn.benchmarks.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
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

  /** Runs the measurement that a request names, and returns the measured rate. */
  public interface Measurement {
    double of(String request) throws Exception;
  }

  /** Starts the process. Its output goes to the log file. */
  public Worker(List<String> command, Path log) throws IOException {
    this.process = Launch.of(command).start("worker", log);
  }

  /**
   * Answers requests until the standard input ends. The child process calls this from its main
   * method.
   */
  public static void serve(Measurement measurement) throws Exception {
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String request = requests.readLine(); request != null; request = requests.readLine()) {
      System.out.println(ANSWER + measurement.of(request));
    }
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

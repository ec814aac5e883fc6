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
import java.util.Optional;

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
    return Double.parseDouble(ask(request));
  }

  /** Sends a request, and returns the answer without the word {@code ran}. */
  public String ask(String request) throws IOException {
    process.tell(request);
    return process.awaitLine(ANSWER, BOUND);
  }

  /** Works like {@link #ask}, but returns nothing if the answer takes longer than the limit. */
  public Optional<String> askWithin(String request, Duration limit) throws IOException {
    long deadline = System.nanoTime() + limit.toNanos();
    process.tell(request);
    try {
      return Optional.of(process.awaitLine(ANSWER, limit));
    } catch (IOException e) {
      if (System.nanoTime() - deadline < 0) {
        throw e;
      }
      return Optional.empty();
    }
  }

  public long pid() {
    return process.pid();
  }

  @Override
  public void close() {
    process.kill();
  }
}

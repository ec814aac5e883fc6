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
 * A process that measures on request, so that its code stays compiled from one run to the next. It
 * reads a request from each line of its input, and answers with a line {@code ran RATE}.
 */
public final class Worker implements AutoCloseable {
  private static final String ANSWER = "ran ";

  /** The longest measurements take minutes. */
  private static final Duration BOUND = Duration.ofHours(1);

  private final ChildProcess process;

  /** Does what a request asks for, and returns the rate that it has measured. */
  public interface Measurement {
    double of(String request) throws Exception;
  }

  /** Starts the process; what it prints goes to the log. */
  public Worker(List<String> command, Path log) throws IOException {
    this.process = Launch.of(command).start("worker", log);
  }

  /** The main loop of such a process. */
  public static void serve(Measurement measurement) throws Exception {
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String request = requests.readLine(); request != null; request = requests.readLine()) {
      System.out.println(ANSWER + measurement.of(request));
    }
  }

  /** Sends a request, and waits for its rate. */
  public double run(String request) throws IOException {
    process.tell(request);
    return Double.parseDouble(process.awaitLine(ANSWER, BOUND));
  }

  @Override
  public void close() {
    process.kill();
  }
}

package io.cairn.benchmarks.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A process that measures on request, so that its code stays compiled from one run to the next. It
 * reads a request from each line of its input, and answers with a line {@code ran RATE}.
 */
public final class Worker implements AutoCloseable {
  private static final String ANSWER = "ran ";

  private final Process process;
  private final Path log;

  /** Does what a request asks for, and returns the rate that it has measured. */
  public interface Measurement {
    double of(String request) throws Exception;
  }

  /** Starts the process; its standard error goes to the log. */
  public Worker(List<String> command, Path log) throws IOException {
    this.log = log;
    this.process = new ProcessBuilder(command).redirectError(log.toFile()).start();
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
    process.outputWriter(UTF_8).append(request).append('\n').flush();
    Optional<String> answer =
        process.inputReader(UTF_8).lines().filter(line -> line.startsWith(ANSWER)).findFirst();
    if (answer.isEmpty()) {
      throw new IOException("'" + request + "' has failed: " + Files.readString(log));
    }
    return Double.parseDouble(answer.get().substring(ANSWER.length()));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}

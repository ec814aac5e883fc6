package io.cairn.process.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.process.threads.Daemons;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A process that {@link Launch} has started, together with its log file. Closing this object kills
 * the process. This class is thread-safe, but only one thread at a time may consume output lines.
 *
 * <p>A process announces that it has finished starting by printing a <i>ready line</i>. {@link
 * Launch#readyWhen} defines how that line is recognized.
 */
public final class ChildProcess implements Closeable {
  /**
   * How long to wait for a killed process to exit. Normally it exits at once, but a busy disk or
   * machine can delay that.
   */
  static final Duration KILL_BOUND = Duration.ofSeconds(60);

  /**
   * How long to wait for the rest of the output after the process has exited. The wait needs a
   * limit, because a descendant of the process may keep the pipe open.
   */
  private static final Duration LAST_OUTPUT_BOUND = Duration.ofSeconds(5);

  private static final int TAIL_LINES = 12;
  private static final Pattern STACK_FRAME =
      Pattern.compile("\\s+at [\\w.$/@]+\\(.*|\\s*\\.\\.\\. \\d+ (more|common frames omitted)");

  private final String name;
  private final Process process;
  private final Path log;
  private final OutputLines output;

  interface Spawn {
    Process spawn() throws IOException;
  }

  private ChildProcess(String name, Process process, Path log, OutputLines output) {
    this.name = name;
    this.process = process;
    this.log = log;
    this.output = output;
  }

  static ChildProcess start(String name, Path log, Spawn spawn, Predicate<String> ready)
      throws IOException {
    OutputStream copy = new FileOutputStream(log.toFile(), true);
    try {
      Process process = spawn.spawn();
      LogLinks.add(process.pid(), name, log);
      OutputLines output = new OutputLines(ready);
      Daemons.of(name + "-output", () -> output.copy(process.inputReader(UTF_8), copy)).start();
      return new ChildProcess(name, process, log, output);
    } catch (IOException e) {
      copy.close();
      throw e;
    }
  }

  /** Returns the name that the process was given at its start. */
  public String name() {
    return name;
  }

  /** Returns the process id. */
  public long pid() {
    return process.pid();
  }

  /** Returns the underlying process. The caller must not read its output. */
  public Process process() {
    return process;
  }

  /** Returns whether the process is still running. */
  public boolean alive() {
    return process.isAlive();
  }

  /** Returns the exit code, or empty while the process is running. */
  public OptionalInt exitCode() {
    return alive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
  }

  /** Returns the processor time that the process has used, or zero once it has ended. */
  public Duration processorTime() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** Returns whether the process is running and has printed its ready line. */
  public boolean ready() {
    return alive() && readyLine().isPresent();
  }

  /** Returns the line with which the process announced that it is ready, if it has done so. */
  public Optional<String> readyLine() {
    return output.readyLine();
  }

  /**
   * Waits until the process prints its ready line, and returns that line. If the time runs out, the
   * process is killed.
   *
   * @throws IOException if the process ends first or the time runs out. The message includes the
   *     end of the process's log.
   */
  @CanIgnoreReturnValue
  public String awaitReady(Duration bound) throws IOException {
    try {
      if (!output.awaitReady(bound)) {
        kill();
        throw new IOException(
            name + " is not ready after " + bound.toSeconds() + " s" + endOfLog());
      }
    } catch (InterruptedException e) {
      kill();
      throw interrupted();
    }
    Optional<String> line = readyLine();
    if (line.isEmpty()) {
      if (!awaitEnd(KILL_BOUND)) {
        kill();
      }
      throw new IOException(endedTooEarly());
    }
    return line.get();
  }

  /**
   * Consumes the next line of the process's output.
   *
   * @return the line, or empty if the output has ended
   * @throws IOException if no line arrives in time
   */
  public Optional<String> nextLine(Duration bound) throws IOException {
    try {
      if (!output.awaitLine(bound)) {
        throw new IOException("timed out waiting for a line of output:" + described());
      }
      return output.take();
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /**
   * Consumes output lines until one begins with the prefix, and returns the rest of that line.
   *
   * @throws IOException if the output ends first or the time runs out
   */
  @CanIgnoreReturnValue
  public String awaitLine(String prefix, Duration bound) throws IOException {
    long deadline = System.nanoTime() + bound.toNanos();
    while (true) {
      Optional<String> line = nextLine(Duration.ofNanos(deadline - System.nanoTime()));
      if (line.isPresent() && line.get().startsWith(prefix)) {
        return line.get().substring(prefix.length());
      }
      if (line.isEmpty() || System.nanoTime() - deadline > 0) {
        throw new IOException("no line began with '" + prefix + "':" + described());
      }
    }
  }

  private InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted while waiting for " + name);
  }

  /** Writes a line to the process's standard input. */
  public void tell(String line) throws IOException {
    OutputStream in = process.getOutputStream();
    in.write((line + "\n").getBytes(UTF_8));
    in.flush();
  }

  /**
   * Closes the process's standard input. If the process uses {@link io.cairn.process.ParentWatch},
   * it concludes that its parent is gone and ends.
   */
  public void closeInput() {
    try {
      process.getOutputStream().close();
    } catch (IOException gone) {
      // The process is no longer reading its input.
    }
  }

  /**
   * Sends a signal to the process.
   *
   * @throws IOException if the process has ended
   */
  public void signal(Signal signal) throws IOException, InterruptedException {
    if (!alive()) { // The process has exited, so its pid may belong to another process by now.
      throw new IOException("cannot send " + signal + ":" + described());
    }
    signal.send(pid());
  }

  /** Sends SIGTERM and closes the process's standard input, without waiting for it to end. */
  public void terminate() {
    process.toHandle().destroy(); // Unlike Process.destroy, this leaves the output open.
    closeInput();
  }

  /**
   * Sends SIGTERM and waits for the process to end. If the time runs out, the process is killed.
   */
  public void stop(Duration bound) {
    terminate();
    if (!awaitEnd(bound)) {
      kill();
    }
  }

  /** Sends SIGKILL and waits until the process has ended. */
  public void kill() {
    process.toHandle().destroyForcibly();
    closeInput();
    boolean unused = awaitEnd(KILL_BOUND);
  }

  /**
   * Waits until the process has ended and its log is complete. Returns false if the time runs out
   * or the thread is interrupted.
   */
  public boolean awaitEnd(Duration bound) {
    try {
      if (!process.waitFor(bound.toMillis(), TimeUnit.MILLISECONDS)) {
        return false;
      }
      boolean unused = output.awaitEnd(LAST_OUTPUT_BOUND);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Waits until the process ends by itself, and returns its exit code.
   *
   * @throws IOException if the time runs out. The message includes the end of the log.
   */
  public int awaitExitCode(Duration bound) throws IOException {
    if (!awaitEnd(bound)) {
      throw new IOException(name + " has not ended after " + bound.toSeconds() + " s" + endOfLog());
    }
    return process.exitValue();
  }

  /**
   * Waits until the process ends, and checks that its exit code is 0. If the time runs out, the
   * process is killed.
   *
   * @throws IOException if the process fails or the time runs out. The message includes the end of
   *     the process's log.
   */
  public void awaitSuccess(Duration bound) throws IOException {
    try {
      int code = awaitExitCode(bound);
      if (code != 0) {
        throw new IOException(name + " ended with code " + code + endOfLog());
      }
    } finally {
      kill();
    }
  }

  /** Returns all lines of the log file, including those of earlier processes that wrote to it. */
  public List<String> log() throws IOException {
    return Launch.text(log).lines().toList();
  }

  /**
   * Returns the last lines of the log. Stack frames are left out, because they would displace the
   * more useful lines.
   */
  public List<String> tail() {
    try {
      List<String> lines = log().stream().filter(STACK_FRAME.asMatchPredicate().negate()).toList();
      return lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
    } catch (IOException e) {
      return List.of("(its log " + log + " cannot be read: " + e.getMessage() + ")");
    }
  }

  /**
   * Returns a text to append to an error message. It starts on a new line, and shows the process's
   * status and the end of its log.
   */
  public String described() {
    String status = alive() ? " is running" : " ended with code " + process.exitValue();
    return "\n" + name + status + endOfLog();
  }

  /** Returns the error message for a process that ended before it was ready. */
  public String endedTooEarly() {
    return name + " ended with code " + process.exitValue() + " before it was ready" + endOfLog();
  }

  private String endOfLog() {
    List<String> tail = tail();
    return tail.isEmpty()
        ? " and has printed nothing yet"
        : "; the end of its log:\n    " + String.join("\n    ", tail);
  }

  @Override
  public void close() {
    kill();
  }
}

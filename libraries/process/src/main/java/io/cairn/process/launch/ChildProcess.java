package io.cairn.process.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.process.Daemons;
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
 * A process that {@link Launch} has started, and its log. Closing it kills it. Thread-safe, but
 * only one thread at a time may take lines.
 */
public final class ChildProcess implements Closeable {
  /** A killed process is gone at once, unless it waits for a disk or the machine is very busy. */
  static final Duration KILL_BOUND = Duration.ofSeconds(60);

  /** The pipe ends with the process, unless a descendant has inherited it. */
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

  /** The name that it was started with. */
  public String name() {
    return name;
  }

  /** Its process id. */
  public long pid() {
    return process.pid();
  }

  /** The process itself, for what this class does not offer. Its output must not be read. */
  public Process process() {
    return process;
  }

  /** True until it has ended. */
  public boolean alive() {
    return process.isAlive();
  }

  /** The code with which it ended; empty while it lives. */
  public OptionalInt exitCode() {
    return alive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
  }

  /** The processor time that all its threads have used; zero once it has ended. */
  public Duration processorTime() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** True when it has said that it serves, and lives. */
  public boolean ready() {
    return alive() && readyLine().isPresent();
  }

  /** The line by which it said that it serves, once it has. */
  public Optional<String> readyLine() {
    return output.readyLine();
  }

  /**
   * Waits for the line by which it says that it serves, and returns that line.
   *
   * @throws IOException with the end of its log, when it ends first or takes too long; it is gone
   *     then
   */
  @CanIgnoreReturnValue
  public String awaitReady(Duration bound) throws IOException {
    try {
      if (!output.awaitReady(bound)) {
        kill();
        throw new IOException(
            name + " is not ready after " + bound.toSeconds() + " s" + lastWords());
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
   * Takes the next line of its output.
   *
   * @return empty when the output has ended
   * @throws IOException when no line comes in time
   */
  public Optional<String> nextLine(Duration bound) throws IOException {
    try {
      if (!output.awaitLine(bound)) {
        throw new IOException("a line did not come in time:" + described());
      }
      return output.take();
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /**
   * Takes lines of its output until one begins with this prefix, and returns the rest of that line.
   *
   * @throws IOException when it ends first or takes too long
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

  /** Writes a line to its standard input. */
  public void tell(String line) throws IOException {
    OutputStream in = process.getOutputStream();
    in.write((line + "\n").getBytes(UTF_8));
    in.flush();
  }

  /** Closes its standard input. To a process that watches its parent, that is the parent's end. */
  public void closeInput() {
    try {
      process.getOutputStream().close();
    } catch (IOException gone) {
      // Nobody reads it any more.
    }
  }

  /**
   * Sends it a signal.
   *
   * @throws IOException when it has ended
   */
  public void signal(Signal signal) throws IOException, InterruptedException {
    if (!alive()) { // Its id may belong to another process by now.
      throw new IOException("cannot send " + signal + ":" + described());
    }
    signal.send(pid());
  }

  /** Sends SIGTERM and closes its input, without waiting. */
  public void terminate() {
    process.toHandle().destroy(); // Unlike Process.destroy, this leaves the output open.
    closeInput();
  }

  /** Terminates it, and kills it if it still lives after this time; returns when it is gone. */
  public void stop(Duration bound) {
    terminate();
    if (!awaitEnd(bound)) {
      kill();
    }
  }

  /** Sends SIGKILL; returns when the process is gone. */
  public void kill() {
    process.toHandle().destroyForcibly();
    closeInput();
    boolean unused = awaitEnd(KILL_BOUND);
  }

  /**
   * True when it has ended within this time; its log is complete then. An interrupt gives false.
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
   * Waits until it has ended by itself, and returns its exit code.
   *
   * @throws IOException with the end of its log, when it still lives after this time
   */
  public int awaitExitCode(Duration bound) throws IOException {
    if (!awaitEnd(bound)) {
      throw new IOException(
          name + " has not ended after " + bound.toSeconds() + " s" + lastWords());
    }
    return process.exitValue();
  }

  /**
   * Waits until it has done its work.
   *
   * @throws IOException with the end of its log, when it fails or takes too long; it is gone then
   */
  public void awaitSuccess(Duration bound) throws IOException {
    try {
      int code = awaitExitCode(bound);
      if (code != 0) {
        throw new IOException(name + " ended with code " + code + lastWords());
      }
    } finally {
      kill();
    }
  }

  /** All lines of its log, with those of earlier processes that wrote to the same file. */
  public List<String> log() throws IOException {
    return Launch.text(log).lines().toList();
  }

  /** The last lines of its log, without the frames of stack traces, which would fill a screen. */
  public List<String> tail() {
    try {
      List<String> lines = log().stream().filter(STACK_FRAME.asMatchPredicate().negate()).toList();
      return lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
    } catch (IOException e) {
      return List.of("(its log " + log + " cannot be read: " + e.getMessage() + ")");
    }
  }

  /** Whether it lives, and the last lines of its log; begins with a line break. */
  public String described() {
    String standing = alive() ? " runs" : " ended with code " + process.exitValue();
    return "\n" + name + standing + lastWords();
  }

  /** The message for a process that has ended before it served. */
  public String endedTooEarly() {
    return name + " ended with code " + process.exitValue() + " before it was ready" + lastWords();
  }

  private String lastWords() {
    List<String> tail = tail();
    return tail.isEmpty()
        ? " and has said nothing yet"
        : "; its last words:\n    " + String.join("\n    ", tail);
  }

  @Override
  public void close() {
    kill();
  }
}

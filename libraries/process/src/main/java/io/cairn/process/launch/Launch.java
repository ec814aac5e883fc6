package io.cairn.process.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A program with its arguments and its environment. It is either {@linkplain #run run} to its end
 * or {@linkplain #start started}, once. One thread uses it.
 */
public final class Launch {
  private static final Path SETSID = Path.of("/usr/bin/setsid");

  /**
   * Leaves a watcher behind that waits for the end of standard input, and then becomes the program.
   * The watcher is forked twice, because PostgreSQL takes any child of its own for a backend.
   */
  private static final String UNTIL_INPUT_ENDS =
      "exec 3<&0; ( (cat <&3; kill -%s $$) >/dev/null 2>&1 & ); exec \"$@\" 3<&- </dev/null";

  private final ProcessBuilder builder;
  private Predicate<String> ready = line -> line.startsWith("ready");
  private String input = "";

  private Launch(List<String> command) {
    this.builder = new ProcessBuilder(new ArrayList<>(command));
  }

  /** A program and its arguments. */
  public static Launch of(String... command) {
    return of(List.of(command));
  }

  /** A program and its arguments. */
  public static Launch of(List<String> command) {
    return new Launch(command);
  }

  /** Sets the working directory. */
  @CanIgnoreReturnValue
  public Launch in(Path directory) {
    builder.directory(directory.toFile());
    return this;
  }

  /** Adds variables to the environment. */
  @CanIgnoreReturnValue
  public Launch with(Map<String, String> variables) {
    builder.environment().putAll(variables);
    return this;
  }

  /** Replaces the whole environment. */
  @CanIgnoreReturnValue
  public Launch withOnly(Map<String, String> variables) {
    builder.environment().clear();
    return with(variables);
  }

  /** Removes variables from the environment. */
  @CanIgnoreReturnValue
  public Launch without(String... variables) {
    builder.environment().keySet().removeAll(List.of(variables));
    return this;
  }

  /** Puts a command in front that runs what has been given so far, such as {@code runuser}. */
  @CanIgnoreReturnValue
  public Launch through(List<String> prefix) {
    builder.command().addAll(0, prefix);
    return this;
  }

  /**
   * Gives the process a session of its own, where the machine has {@code setsid}. Linux shares the
   * processors out by session: on a busy machine a whole cluster in one session would get as little
   * as a single process of somebody else.
   */
  @CanIgnoreReturnValue
  public Launch inOwnSession() {
    return Files.isExecutable(SETSID) ? through(List.of(SETSID.toString())) : this;
  }

  /**
   * Sends the program a signal when its standard input is closed, which the kernel does when this
   * process ends in any way. This is for programs that cannot use {@link
   * io.cairn.process.ParentWatch}.
   */
  @CanIgnoreReturnValue
  public Launch endingWithParent(Signal signal) {
    return through(List.of("sh", "-c", UNTIL_INPUT_ENDS.formatted(signal), "sh"));
  }

  /** Treats the lines of standard error as lines of output, so that they can be waited for. */
  @CanIgnoreReturnValue
  public Launch errorsAsOutput() {
    builder.redirectErrorStream(true);
    return this;
  }

  /** Names the line by which the process says that it serves, if it does not begin with "ready". */
  @CanIgnoreReturnValue
  public Launch readyWhen(Predicate<String> line) {
    ready = line;
    return this;
  }

  /** Sets what {@link #run} writes to standard input: a few lines, which fit into a pipe. */
  @CanIgnoreReturnValue
  public Launch answering(String text) {
    input = text;
    return this;
  }

  /**
   * Starts the process and returns at once.
   *
   * @param name for messages, and for the copy of the log that a failed test keeps
   * @param log both streams are appended to it
   */
  public ChildProcess start(String name, Path log) throws IOException {
    builder.redirectError(Redirect.appendTo(log.toFile()));
    return ChildProcess.start(name, log, this::spawn, ready);
  }

  /**
   * As {@link #start}, but the process writes both streams to the log by itself. They stay in their
   * order, and no line can be waited for.
   */
  public ChildProcess startUnread(String name, Path log) throws IOException {
    builder.redirectOutput(Redirect.appendTo(log.toFile()));
    return errorsAsOutput().start(name, log);
  }

  /** Starts a process whose output is of no interest, and returns at once. */
  public ChildProcess startSilent(String name) throws IOException {
    return startUnread(name, Redirect.DISCARD.file().toPath());
  }

  /**
   * Runs the program to its end. At the time limit, or at an interrupt, it is killed together with
   * its descendants.
   */
  public Finished run(Duration bound) throws IOException, InterruptedException {
    return errorsAsOutput().runWithErrorsApart(bound);
  }

  /** As {@link #run}, but standard error is not mixed into the output. */
  public Finished runWithErrorsApart(Duration bound) throws IOException, InterruptedException {
    // With a pipe instead of a file, a descendant that lives on would keep the reader waiting.
    Path output = Files.createTempFile("cairn-run-", ".txt");
    Path errors = Files.createTempFile("cairn-run-", ".txt");
    try {
      builder.redirectOutput(output.toFile()).redirectError(errors.toFile());
      OptionalInt exitCode = await(spawn(), bound);
      return new Finished(List.copyOf(builder.command()), exitCode, text(output), text(errors));
    } finally {
      Files.deleteIfExists(output);
      Files.deleteIfExists(errors);
    }
  }

  private OptionalInt await(Process process, Duration bound) throws InterruptedException {
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    } catch (IOException nobodyAsked) {
      // It has ended without reading its input.
    }
    try {
      return process.waitFor(bound.toMillis(), TimeUnit.MILLISECONDS)
          ? OptionalInt.of(process.exitValue())
          : OptionalInt.empty();
    } finally {
      if (process.isAlive()) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        process.waitFor(ChildProcess.KILL_BOUND.toMillis(), TimeUnit.MILLISECONDS);
      }
    }
  }

  private Process spawn() throws IOException {
    LogLinks.handDown(builder.environment());
    return builder.start();
  }

  /** A killed process may have left half a character, which is no reason to fail. */
  static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }
}

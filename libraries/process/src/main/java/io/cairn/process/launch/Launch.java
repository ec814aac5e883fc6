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
 * Configures and launches an external program. It can either {@linkplain #run run} the program to
 * completion or {@linkplain #start start} it in the background. An instance can be used only once
 * and is not thread-safe.
 */
public final class Launch {
  private static final Path SETSID = Path.of("/usr/bin/setsid");

  /**
   * A shell script that starts a watcher process and then replaces itself with the program to be
   * launched. The watcher sends that program a signal when standard input is closed. The watcher is
   * started with a double fork, so that it does not become a child of the program. This matters
   * when the program is PostgreSQL, which would mistake such a child for one of its own backend
   * processes.
   */
  private static final String UNTIL_INPUT_ENDS =
      "exec 3<&0; ( (cat <&3; kill -%s $$) >/dev/null 2>&1 & ); exec \"$@\" 3<&- </dev/null";

  private final ProcessBuilder builder;
  private Predicate<String> ready = line -> line.startsWith("ready");
  private String input = "";

  private Launch(List<String> command) {
    this.builder = new ProcessBuilder(new ArrayList<>(command));
  }

  /** Creates a launch for a program and its arguments. */
  public static Launch of(String... command) {
    return of(List.of(command));
  }

  /** Creates a launch for a program and its arguments. */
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

  /** Prefixes the command with a wrapper command, such as {@code runuser}. */
  @CanIgnoreReturnValue
  public Launch through(List<String> prefix) {
    builder.command().addAll(0, prefix);
    return this;
  }

  /**
   * Runs the process in its own session, if {@code setsid} is available. Linux shares processor
   * time equally among sessions. If all processes of a cluster ran in one session on a busy
   * machine, they would together get no more time than a single unrelated process.
   */
  @CanIgnoreReturnValue
  public Launch inOwnSession() {
    return Files.isExecutable(SETSID) ? through(List.of(SETSID.toString())) : this;
  }

  /**
   * Arranges for the program to receive a signal when this JVM ends for any reason. This is for
   * programs that cannot use {@link io.cairn.process.ParentWatch}. Like that class, it relies on
   * the kernel closing the program's standard input when this JVM ends.
   */
  @CanIgnoreReturnValue
  public Launch endingWithParent(Signal signal) {
    return through(List.of("sh", "-c", UNTIL_INPUT_ENDS.formatted(signal), "sh"));
  }

  /**
   * Merges standard error into standard output. Callers can then also wait for lines that the
   * program prints on standard error.
   */
  @CanIgnoreReturnValue
  public Launch errorsAsOutput() {
    builder.redirectErrorStream(true);
    return this;
  }

  /**
   * Sets how to recognize the line that announces readiness. By default, that is the first line
   * that begins with "ready".
   */
  @CanIgnoreReturnValue
  public Launch readyWhen(Predicate<String> line) {
    ready = line;
    return this;
  }

  /** Sets the text that {@link #run} writes to standard input. It must fit into a pipe's buffer. */
  @CanIgnoreReturnValue
  public Launch answering(String text) {
    input = text;
    return this;
  }

  /**
   * Starts the process without waiting for it.
   *
   * @param name the process's name in messages. If a test fails, the process's log is kept under
   *     this name.
   * @param log the file to which standard output and standard error are appended
   */
  public ChildProcess start(String name, Path log) throws IOException {
    builder.redirectError(Redirect.appendTo(log.toFile()));
    return ChildProcess.start(name, log, this::spawn, ready);
  }

  /**
   * Works like {@link #start}, but the process writes directly to the log file. The lines of
   * standard output and standard error then stay in their original order, but the caller cannot
   * wait for a line.
   */
  public ChildProcess startUnread(String name, Path log) throws IOException {
    builder.redirectOutput(Redirect.appendTo(log.toFile()));
    return errorsAsOutput().start(name, log);
  }

  /** Starts the process without waiting for it, and discards all its output. */
  public ChildProcess startSilent(String name) throws IOException {
    return startUnread(name, Redirect.DISCARD.file().toPath());
  }

  /**
   * Runs the program to completion. If the time runs out or the thread is interrupted, the program
   * and its descendants are killed.
   */
  public Finished run(Duration bound) throws IOException, InterruptedException {
    return errorsAsOutput().runWithErrorsApart(bound);
  }

  /** Works like {@link #run}, but keeps standard error separate from standard output. */
  public Finished runWithErrorsApart(Duration bound) throws IOException, InterruptedException {
    // Use files instead of pipes, because a descendant that outlives the program would keep a pipe
    // open.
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
    } catch (IOException inputClosed) {
      // The program has ended without reading its input.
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

  /**
   * Reads a file as UTF-8. It tolerates an incomplete character, which can occur if the writing
   * process was killed.
   */
  static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }
}

package io.cairn.flink.differential;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The directory in which one run of a program leaves its output and its observations. Any thread of
 * any process may use it.
 */
record Evidence(String directory) implements Serializable {
  /** The longest wait of an operator for another one. It allows for a busy machine. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  Path file(String name) {
    return Path.of(directory, name);
  }

  /** Appends a line to a file. */
  void note(String name, Object line) {
    try {
      Files.writeString(
          file(name), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<String> lines(String name) {
    try {
      return has(name) ? Files.readAllLines(file(name)) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean has(String name) {
    return Files.exists(file(name));
  }

  /** Returns true for the first caller only, across all restarts. */
  boolean isFirst(String name) throws IOException {
    return file(name).toFile().createNewFile();
  }

  /** Blocks until a file exists, and returns whether it came in time. */
  boolean await(String name) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!has(name) && deadline - System.nanoTime() > 0) {
      TimeUnit.MILLISECONDS.sleep(5);
    }
    return has(name);
  }

  /** Records that a rule is broken, unless it holds. An exception would only cause a restart. */
  void require(boolean holds, String rule) {
    if (!holds) {
      note("broken-rules", rule);
    }
  }

  List<String> brokenRules() {
    return lines("broken-rules").stream().distinct().toList();
  }
}

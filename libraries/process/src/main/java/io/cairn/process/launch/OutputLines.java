package io.cairn.process.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Collects the standard output of a child process. One thread copies the output to the log file and
 * into a queue. Any thread may wait for lines.
 */
final class OutputLines {
  /**
   * The maximum number of queued lines, which need about a megabyte. When the queue is full, its
   * oldest lines are dropped, but they remain in the log file.
   */
  private static final int UNREAD_LINES = 10_000;

  private final Predicate<String> isReadyLine;
  private final Deque<String> unread = new ArrayDeque<>();
  private @Nullable String readyLine;
  private boolean ended;

  OutputLines(Predicate<String> isReadyLine) {
    this.isReadyLine = isReadyLine;
  }

  /** Copies the output until it ends, and then closes both streams. */
  void copy(BufferedReader output, OutputStream log) {
    try (output;
        log) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        append(log, line);
        add(line);
      }
    } catch (IOException closed) {
      // The process has ended.
    } finally {
      end();
    }
  }

  private static void append(OutputStream log, String line) {
    try {
      log.write((line + "\n").getBytes(UTF_8));
    } catch (IOException diskFull) {
      // Keep reading the output, or the process would block on its full pipe.
    }
  }

  private synchronized void add(String line) {
    if (readyLine == null && isReadyLine.test(line)) {
      readyLine = line;
    }
    if (unread.size() == UNREAD_LINES) {
      unread.removeFirst();
    }
    unread.addLast(line);
    notifyAll();
  }

  private synchronized void end() {
    ended = true;
    notifyAll();
  }

  synchronized Optional<String> readyLine() {
    return Optional.ofNullable(readyLine);
  }

  synchronized Optional<String> take() {
    return Optional.ofNullable(unread.pollFirst());
  }

  boolean awaitReady(Duration bound) throws InterruptedException {
    return await(() -> readyLine != null, bound);
  }

  boolean awaitLine(Duration bound) throws InterruptedException {
    return await(() -> !unread.isEmpty(), bound);
  }

  boolean awaitEnd(Duration bound) throws InterruptedException {
    return await(() -> false, bound);
  }

  /** Waits until the condition holds or the output has ended. Returns false on a timeout. */
  private synchronized boolean await(BooleanSupplier condition, Duration bound)
      throws InterruptedException {
    long deadline = System.nanoTime() + bound.toNanos();
    while (!ended && !condition.getAsBoolean()) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return true;
  }
}

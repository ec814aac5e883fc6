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

/** The standard output of a process. One thread copies it to the log; any thread waits for it. */
final class OutputLines {
  /** About a megabyte. Beyond it the oldest lines are dropped here; the log still has them. */
  private static final int UNREAD_LINES = 10_000;

  private final Predicate<String> saysReady;
  private final Deque<String> unread = new ArrayDeque<>();
  private @Nullable String readyLine;
  private boolean ended;

  OutputLines(Predicate<String> saysReady) {
    this.saysReady = saysReady;
  }

  /** Returns at the end of the output, and closes both streams. */
  void copy(BufferedReader output, OutputStream log) {
    try (output;
        log) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        append(log, line);
        add(line);
      }
    } catch (IOException closed) {
      // The process is gone.
    } finally {
      end();
    }
  }

  private static void append(OutputStream log, String line) {
    try {
      log.write((line + "\n").getBytes(UTF_8));
    } catch (IOException diskFull) {
      // The output must be read on, or the process would block on its pipe.
    }
  }

  private synchronized void add(String line) {
    if (readyLine == null && saysReady.test(line)) {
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

  /** True when the condition holds or the output has ended; false when the time is up. */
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

package io.cairn.process;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.process.text.VisibleText;
import io.cairn.process.threads.WriteQueue;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Prints the final message of a process, which explains why the process is exiting. The message has
 * the same format as the process's log. This class bypasses the logging framework, because a
 * halting process must not wait for a lock. The message follows what is queued for the logs and the
 * history. This class is thread-safe.
 */
public final class LastLine {
  /** Each thread that fails or reaches a failpoint queues one message. */
  private static final int MAX_QUEUED = 256;

  /**
   * The id of this process, which JSON output includes. It is null while the output is plain text.
   */
  private static volatile @Nullable String jsonNode;

  /** The real standard error, if {@code System.err} has been replaced. */
  private static volatile @Nullable PrintStream realError;

  /** The thread that prints, or null if each caller prints by itself. */
  private static volatile @Nullable WriteQueue printer;

  private LastLine() {}

  /**
   * Limits the time that printing takes from now on, so that a full pipe cannot prevent a halt. The
   * thread for this starts now, because a failing process may be unable to start one.
   */
  public static void limitWaiting() {
    printer = WriteQueue.start("last-line", MAX_QUEUED, lost -> {});
  }

  /** Keeps printing to this stream after {@code System.err} has been replaced. */
  public static void keepStream(PrintStream standardError) {
    realError = standardError;
  }

  /** Returns standard error, without any filter for stray lines. */
  public static PrintStream stream() {
    PrintStream real = realError;
    return real == null ? System.err : real;
  }

  /** Switches the output to JSON objects with the same fields as the log. */
  public static void asJson(String node) {
    jsonNode = node;
  }

  /** Returns whether the output is JSON. */
  public static boolean isJson() {
    return jsonNode != null;
  }

  /** Prints a message on standard error. */
  public static void print(String line) {
    print(stream(), text(line, null));
  }

  /** Prints the line that says that the process has started, on standard output. */
  public static void printReady(String line) {
    print(System.out, line + System.lineSeparator());
  }

  static void print(PrintStream out, String text) {
    WriteQueue.flushAll();
    Runnable write =
        () -> {
          out.print(text);
          out.flush();
        };
    WriteQueue queue = printer;
    if (queue == null) {
      write.run();
    } else {
      queue.add(1, write);
      queue.flush(System.nanoTime() + WriteQueue.FLUSH_NANOS);
    }
  }

  /** Returns the text to print, including the cause's stack trace and a final line break. */
  public static String text(String line, @Nullable Throwable cause) {
    String node = jsonNode;
    return node == null ? plain(line, cause) : json(node, line, cause);
  }

  private static String plain(String line, @Nullable Throwable cause) {
    return VisibleText.of(line)
        + System.lineSeparator()
        + (cause == null ? "" : VisibleText.trace(cause));
  }

  static String json(String node, String line, @Nullable Throwable cause) {
    return json(node, "cairn", "ERROR", line, cause);
  }

  /** Returns a line of a JSON log, including its line break. */
  public static String json(
      String node, String logger, String level, String line, @Nullable Throwable cause) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("at", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
    json.put("message", line);
    json.put("logger", logger);
    json.put("thread", Thread.currentThread().getName());
    json.put("level", level);
    if (cause != null) {
      json.put("stack_trace", VisibleText.trace(cause));
    }
    json.put("node", node);
    return VisibleText.json(json.toString()) + System.lineSeparator();
  }
}

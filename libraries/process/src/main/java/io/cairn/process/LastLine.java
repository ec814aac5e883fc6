package io.cairn.process;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Prints the final message of a process, which explains why the process is exiting. The message has
 * the same format as the process's log. This class bypasses the logging framework, because a
 * halting process must not wait for a lock. This class is thread-safe.
 */
public final class LastLine {
  /**
   * The id of this process, which JSON output includes. It is null while the output is plain text.
   */
  private static volatile @Nullable String jsonNode;

  private LastLine() {}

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
    System.err.print(text(line, null));
    System.err.flush();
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
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("at", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
    json.put("message", line);
    json.put("logger", "cairn");
    json.put("thread", Thread.currentThread().getName());
    json.put("level", "ERROR");
    if (cause != null) {
      json.put("stack_trace", VisibleText.trace(cause));
    }
    json.put("node", node);
    return VisibleText.json(json.toString()) + System.lineSeparator();
  }
}

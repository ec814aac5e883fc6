package io.cairn.process.logging;

import java.util.Deque;
import java.util.function.Function;

/** Keeps the records that a job prints from pushing its log lines out of a bounded log. */
public final class PrintedShare {
  /** The logger of the lines from standard output. */
  public static final String STDOUT = "stdout";

  /** The logger of the lines from standard error. */
  public static final String STDERR = "stderr";

  private PrintedShare() {}

  /**
   * Removes a line from a full log, and returns it. That is the oldest printed line if such lines
   * fill more than half of the log, and otherwise the oldest line of all.
   */
  public static <L> L evict(Deque<L> lines, Function<L, String> logger) {
    L oldestPrinted = null;
    int printed = 0;
    for (L line : lines) {
      String name = logger.apply(line);
      if ((name.equals(STDOUT) || name.equals(STDERR)) && printed++ == 0) {
        oldestPrinted = line;
      }
    }
    if (oldestPrinted == null || printed <= lines.size() / 2) {
      return lines.remove();
    }
    lines.remove(oldestPrinted);
    return oldestPrinted;
  }
}

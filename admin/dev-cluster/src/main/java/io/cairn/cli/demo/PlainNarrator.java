package io.cairn.cli.demo;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/**
 * Prints the demo's progress to a file or a pipe, as plain lines that begin with the elapsed time.
 */
final class PlainNarrator implements Narrator {
  private final PrintWriter out;
  private final long startNanos = System.nanoTime();

  PlainNarrator(PrintWriter out) {
    this.out = out;
  }

  static String stamp(long startNanos) {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return String.format(Locale.ROOT, "%5.1fs  ", seconds);
  }

  @Override
  public void say(String line) {
    out.print(stamp(startNanos) + line + "\n");
    out.flush();
  }

  @Override
  public void status(List<String> lines) {
    // The status changes several times a second, which would be useless in a file.
  }

  @Override
  public void close() {
    out.flush();
  }
}

package io.cairn.cli.state;

import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.LiveBlock;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Words;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Shows how far a long command has come, on standard error. A terminal gets a bar that is redrawn,
 * and a log gets a line every ten seconds. Only one thread may use an instance.
 */
final class Progress {
  private static final long REDRAW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long LINE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int BAR_COLUMNS = 24;

  /**
   * The first bytes are slow, because they include opening the store. A step therefore needs this
   * many bytes, or this share of its bytes, before its rate says anything about the time left.
   */
  private static final long RATE_BYTES = 16L << 20;

  private static final double RATE_SHARE = 0.2;

  private final PrintWriter err;
  private final @Nullable LiveBlock block;
  private long shownNanos = System.nanoTime();
  private long begunNanos;
  private boolean drawn;
  private String activity = "";
  private long totalBytes;
  private long doneBytes;

  Progress(PrintWriter err) {
    this.err = err;
    this.block =
        Colours.errorsGoToTerminal() ? new LiveBlock(err, Look.ofThisProcess(false)) : null;
  }

  /** Begins a step, such as "reading", that will handle about this many bytes. */
  void begin(String step, long bytes) {
    activity = step;
    totalBytes = bytes;
    doneBytes = 0;
    begunNanos = System.nanoTime();
  }

  void add(long bytes) {
    doneBytes = Math.min(totalBytes, doneBytes + bytes);
    long now = System.nanoTime();
    if (doneBytes == 0 || now - shownNanos < (block == null ? LINE_NANOS : REDRAW_NANOS)) {
      return;
    }
    shownNanos = now;
    String line = line(activity, doneBytes, totalBytes, now - begunNanos);
    if (block == null) {
      err.println(line);
    } else {
      block.draw(List.of(line));
      drawn = true;
    }
  }

  static String line(String activity, long doneBytes, long totalBytes, long elapsedNanos) {
    String line =
        "%s [%s] %s of %s"
            .formatted(
                activity,
                Words.bar(doneBytes, totalBytes, BAR_COLUMNS),
                Words.bytes(doneBytes),
                Words.bytes(totalBytes));
    if (doneBytes < Math.min(RATE_BYTES, RATE_SHARE * totalBytes)) {
      return line;
    }
    double leftMillis = elapsedNanos / 1e6 * (totalBytes - doneBytes) / doneBytes;
    return line + ", " + Words.span((long) leftMillis) + " left";
  }

  /** Removes the bar from the terminal. */
  void clear() {
    if (drawn && block != null) {
      block.draw(List.of());
      drawn = false;
    }
  }
}

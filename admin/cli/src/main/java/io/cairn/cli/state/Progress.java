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
    double leftMillis = (now - begunNanos) / 1e6 * (totalBytes - doneBytes) / doneBytes;
    String line =
        "%s [%s] %s of %s, %s left"
            .formatted(
                activity,
                Words.bar(doneBytes, totalBytes, BAR_COLUMNS),
                Words.bytes(doneBytes),
                Words.bytes(totalBytes),
                Words.span((long) leftMillis));
    if (block == null) {
      err.println(line);
    } else {
      block.draw(List.of(line));
      drawn = true;
    }
  }

  /** Removes the bar from the terminal. */
  void clear() {
    if (drawn && block != null) {
      block.draw(List.of());
      drawn = false;
    }
  }
}

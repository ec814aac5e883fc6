package io.cairn.cli.changes;

import io.cairn.process.text.VisibleText;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Decides when a command should stop waiting for agents to copy state. Copying may take any time,
 * so the command's timeout counts only from the last progress. This class also tells the user of
 * that progress. Only one thread may use an instance.
 *
 * <p>Progress means that less is left to copy than ever before. But the amount also grows, because
 * the job keeps uploading. Such growth is called a setback. Copying that continues after a setback
 * extends the wait only a few times. The wait therefore ends even if an agent never catches up.
 */
public final class CopyWatch {
  /**
   * The number of setbacks that extend the wait. A drain or a rescale copies state in at most four
   * rounds.
   */
  static final int MAX_SETBACKS = 4;

  /** The shortest time between two lines of progress. */
  static final long LINE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final long timeoutNanos;
  private final LongSupplier nanoClock;
  private final Consumer<String> lines;
  private long progressNanos;
  private long leastBytes = Long.MAX_VALUE;
  private long lastBytes;
  private boolean shrank;
  private int setbacks;
  private String line = "";
  private long lineNanos;

  public CopyWatch(int timeoutSeconds, LongSupplier nanoClock, Consumer<String> lines) {
    this.timeoutNanos = TimeUnit.SECONDS.toNanos(timeoutSeconds);
    this.nanoClock = nanoClock;
    this.lines = lines;
    this.progressNanos = nanoClock.getAsLong();
    this.lineNanos = progressNanos - LINE_NANOS;
  }

  /** Notes how much is left to copy, or 0 if nothing is copied, and returns whether to give up. */
  public boolean isOverdue(long missingBytes) {
    long now = nanoClock.getAsLong();
    shrank |= missingBytes < lastBytes;
    lastBytes = missingBytes;
    boolean late = now - progressNanos > timeoutNanos;
    boolean least = missingBytes > 0 && missingBytes < leastBytes;
    if (!least && !(late && shrank && setbacks < MAX_SETBACKS)) {
      return late;
    }
    setbacks += least ? 0 : 1;
    leastBytes = missingBytes > 0 ? missingBytes : Long.MAX_VALUE;
    progressNanos = now;
    shrank = false;
    return false;
  }

  /** Like {@link #isOverdue(long)}, for a moment at which the amount is unknown. */
  public boolean isOverdue() {
    return isOverdue(lastBytes);
  }

  /** Shows a line of progress, unless it equals the previous line or follows that line too soon. */
  public void show(String progress) {
    long now = nanoClock.getAsLong();
    if (!progress.equals(line) && now - lineNanos >= LINE_NANOS) {
      line = progress;
      lineNanos = now;
      lines.accept(VisibleText.of(progress));
    }
  }

  /** Returns a destination for lines that prints each of them at once on standard error. */
  public static Consumer<String> standardError(CommandSpec spec) {
    return text -> {
      spec.commandLine().getErr().println(text);
      spec.commandLine().getErr().flush();
    };
  }
}

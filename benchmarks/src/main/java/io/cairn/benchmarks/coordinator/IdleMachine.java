package io.cairn.benchmarks.coordinator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Waits until the processors are mostly idle. The failover benchmarks do this before each kill of
 * the leader.
 *
 * <p>The coordinator that was killed last has just restarted, and spends several seconds on JIT
 * compilation. If the leader were killed during that time, the cluster would effectively lack two
 * members, which would distort the failover time.
 */
final class IdleMachine {
  private static final Path TIMES = Path.of("/proc/stat");
  private static final long WINDOW_MILLIS = 500;
  private static final int WINDOWS = 60;
  private static final double BUSY = 0.15;

  /**
   * The column of the idle time in {@code /proc/stat}. The columns before it hold the processor's
   * name and three kinds of busy time.
   */
  private static final int IDLE = 4;

  private IdleMachine() {}

  /** Waits for at most half a minute, because some machines never become idle. */
  static void await() throws IOException, InterruptedException {
    long[] before = times();
    for (int i = 0; i < WINDOWS; i++) {
      TimeUnit.MILLISECONDS.sleep(WINDOW_MILLIS);
      long[] now = times();
      double idle = (double) (now[0] - before[0]) / Math.max(1, now[1] - before[1]);
      if (1 - idle < BUSY) {
        return;
      }
      before = now;
    }
  }

  /** Returns the idle time and the total time of all processors since the machine booted. */
  private static long[] times() throws IOException {
    String[] words = Files.readAllLines(TIMES).get(0).trim().split("\\s+", -1);
    long all = 0;
    for (int i = 1; i < words.length; i++) {
      all += Long.parseLong(words[i]);
    }
    return new long[] {Long.parseLong(words[IDLE]), all};
  }
}

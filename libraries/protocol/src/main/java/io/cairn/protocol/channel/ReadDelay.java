package io.cairn.protocol.channel;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures for how long data may have been waiting in the sockets of some event loops. A loop reads
 * its sockets between two runs of a periodic task. So everything that had arrived by the last run
 * but one has been read. This class is thread-safe.
 */
final class ReadDelay {
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final List<Turns> all = new ArrayList<>();

  private static final class Turns implements Runnable {
    private long lastNanos = System.nanoTime();
    private volatile long readUpToNanos = lastNanos;

    @Override
    public void run() {
      readUpToNanos = lastNanos;
      lastNanos = System.nanoTime();
    }
  }

  /** Begins to measure. The measurement ends with the loops. */
  ReadDelay(EventLoopGroup loops) {
    for (EventExecutor loop : loops) {
      Turns turns = new Turns();
      all.add(turns);
      var unused =
          loop.scheduleWithFixedDelay(turns, PERIOD_NANOS, PERIOD_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  /** Returns the delay of the slowest loop, which is 0 while all loops keep up. */
  long nanos() {
    long now = System.nanoTime();
    long longest = 0;
    for (Turns turns : all) {
      longest = Math.max(longest, now - turns.readUpToNanos - 2 * PERIOD_NANOS);
    }
    return longest;
  }
}

package io.cairn.protocol.channel;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Measures for how long data may have been waiting in the sockets of some event loops. A loop reads
 * its sockets between two runs of a periodic task. So everything that had arrived by the last run
 * but one has been read. This class is thread-safe.
 *
 * <p>Only a leader needs the measurement, so the task rests while no one asks.
 */
final class ReadDelay {
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The task rests after this many runs without a question. A busy loop makes no runs. */
  private static final int UNASKED_RUNS = 100;

  private final List<Turns> all = new ArrayList<>();

  private static final class Turns implements Runnable {
    private final EventExecutor loop;
    private long lastNanos;
    private long readUpToNanos;
    private int runsLeft;

    Turns(EventExecutor loop) {
      this.loop = loop;
    }

    @Override
    public synchronized void run() {
      readUpToNanos = lastNanos;
      lastNanos = System.nanoTime();
      if (--runsLeft > 0) {
        schedule();
      }
    }

    synchronized long delayNanos() {
      long now = System.nanoTime();
      if (runsLeft == 0) {
        lastNanos = now;
        readUpToNanos = now;
        schedule();
      }
      runsLeft = UNASKED_RUNS;
      return now - readUpToNanos - 2 * PERIOD_NANOS;
    }

    private void schedule() {
      try {
        var unused = loop.schedule(this, PERIOD_NANOS, TimeUnit.NANOSECONDS);
      } catch (RejectedExecutionException closed) {
        // The measurement ends with the loop.
      }
    }
  }

  ReadDelay(EventLoopGroup loops) {
    loops.forEach(loop -> all.add(new Turns(loop)));
  }

  /** Returns the delay of the slowest loop, which is 0 while all loops keep up. */
  long nanos() {
    long longest = 0;
    for (Turns turns : all) {
      longest = Math.max(longest, turns.delayNanos());
    }
    return longest;
  }
}

package io.cairn.localcluster;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides when a demo gives up on one of its steps. The timeout is given for a machine with free
 * processors, and runs slower on a busy one. If the child processes get a fifth of the processor
 * time that they ask for, then five seconds count as one. Only one thread may use an instance.
 */
public final class StepTimeout {
  /** The time between two looks at the processes. Most steps are over before the first look. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A longer gap between two looks means that this process was suspended, so it does not count. */
  private static final long LONGEST_GAP_NANOS = 2 * LOOK_NANOS;

  /** The timeout runs at most this many times slower, so that every wait has an end. */
  private static final int MAX_SLOWDOWN = 30;

  private final long boundNanos;
  private final LongSupplier nanoClock;
  private final Supplier<Map<String, ThreadTimes>> threads;
  private final long begunNanos;
  private Map<String, ThreadTimes> before = Map.of();
  private long lookedNanos;
  private long countedNanos;

  /** Starts a timeout that follows all descendants of this process. */
  public StepTimeout(Duration bound) {
    this(bound, System::nanoTime, ThreadTimes::ofDescendants);
  }

  StepTimeout(Duration bound, LongSupplier nanoClock, Supplier<Map<String, ThreadTimes>> threads) {
    this.boundNanos = bound.toNanos();
    this.nanoClock = nanoClock;
    this.threads = threads;
    this.begunNanos = nanoClock.getAsLong();
    this.lookedNanos = begunNanos;
  }

  /** Returns whether the time is up. Call this method at least every few seconds. */
  public boolean hasExpired() {
    long now = nanoClock.getAsLong();
    if (now - lookedNanos >= LOOK_NANOS) {
      countedNanos += (long) (Math.min(LONGEST_GAP_NANOS, now - lookedNanos) * share());
      lookedNanos = now;
    }
    return countedNanos >= boundNanos;
  }

  /** Returns the real time since the start, for messages. */
  public long elapsedSeconds() {
    return TimeUnit.NANOSECONDS.toSeconds(nanoClock.getAsLong() - begunNanos);
  }

  /** Returns which part of the processor time that the threads have wanted they have got. */
  private double share() {
    Map<String, ThreadTimes> current = threads.get();
    long running = 0;
    long waiting = 0;
    for (Map.Entry<String, ThreadTimes> thread : current.entrySet()) {
      ThreadTimes earlier = before.getOrDefault(thread.getKey(), ThreadTimes.NONE);
      running += Math.max(0, thread.getValue().runningNanos() - earlier.runningNanos());
      waiting += Math.max(0, thread.getValue().waitingNanos() - earlier.waitingNanos());
    }
    before = current;
    return waiting == 0 ? 1 : Math.max(1.0 / MAX_SLOWDOWN, (double) running / (running + waiting));
  }
}

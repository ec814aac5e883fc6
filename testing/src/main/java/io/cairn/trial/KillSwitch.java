package io.cairn.trial;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts the calls to the job's code during an attempt, and kills the attempt at a chosen call. An
 * attempt is one run of the job's tasks, from a start or restart until they finish or are killed.
 * This class is thread-safe.
 */
final class KillSwitch {
  private static final Comparator<Kill.Call> ORDER =
      Comparator.comparing(Kill.Call::operator)
          .thenComparing(Kill.Call::method)
          .thenComparing(Kill.Call::instance);

  /**
   * The longest time for which a killed task waits. The wait normally ends much sooner, because
   * stopping an attempt interrupts all its threads.
   */
  private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Map<Kill.Call, AtomicLong> calls = new ConcurrentHashMap<>();
  private volatile Optional<Kill> next = Optional.empty();
  private volatile boolean killed;
  private volatile boolean throttled;
  private volatile Runnable endAttempt = () -> {};

  /**
   * Resets the counts for a new attempt.
   *
   * @param kill the call at which the attempt is killed, or empty to let it finish
   * @param manyCheckpoints whether sources are throttled, so that there are many checkpoints
   * @param end the callback that ends the attempt; it must not block
   */
  void begin(Optional<Kill> kill, boolean manyCheckpoints, Runnable end) {
    throttled = manyCheckpoints;
    endAttempt = end;
    calls.clear();
    killed = false;
    next = kill;
  }

  /** Returns whether sources must wait for checkpoints in this attempt. */
  boolean isThrottled() {
    return throttled;
  }

  /** Counts a call that is about to be made, and returns its number, starting at 1. */
  long before(Kill.Call call) {
    long number = calls.computeIfAbsent(call, any -> new AtomicLong()).incrementAndGet();
    killAt(call, number, false);
    return number;
  }

  void after(Kill.Call call, long number) {
    killAt(call, number, true);
  }

  private void killAt(Kill.Call call, long number, boolean after) {
    Optional<Kill> kill = next;
    if (kill.equals(Optional.of(new Kill(call, number, after)))) {
      next = Optional.empty();
      killed = true;
      endAttempt.run();
      block();
      throw new KillException(kill.get());
    }
  }

  /** Blocks the killed task until the attempt is stopped, so that it has no more effects. */
  private static void block() {
    long until = System.nanoTime() + LONGEST_NANOS;
    while (!Thread.currentThread().isInterrupted() && System.nanoTime() - until < 0) {
      LockSupport.parkNanos(LONGEST_NANOS);
    }
  }

  /** Returns whether this attempt has been killed on purpose. */
  boolean hasKilled() {
    return killed;
  }

  /**
   * Returns how often each method was called. The map is sorted, so that the same random seed
   * always selects the same calls from it.
   */
  Map<Kill.Call, Long> counted() {
    Map<Kill.Call, Long> counted = new TreeMap<>(ORDER);
    calls.forEach((call, number) -> counted.put(call, number.get()));
    return counted;
  }
}

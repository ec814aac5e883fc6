package io.cairn.trial;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Counts the calls of the job's code in an attempt, and lets a task die at one of them. */
final class Moments {
  private static final Comparator<Strike.Call> ORDER =
      Comparator.comparing(Strike.Call::operator)
          .thenComparing(Strike.Call::method)
          .thenComparing(Strike.Call::instance);

  /** All threads of an attempt are interrupted, and those of its sinks within a moment. */
  private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Map<Strike.Call, AtomicLong> calls = new ConcurrentHashMap<>();
  private volatile Optional<Strike> next = Optional.empty();
  private volatile boolean struck;
  private volatile boolean held;
  private volatile Runnable death = () -> {};

  /**
   * Another attempt begins.
   *
   * @param strike when a task dies; empty: none does
   * @param manyCheckpoints whether sources wait for them
   * @param end ends the attempt, and returns at once
   */
  void begin(Optional<Strike> strike, boolean manyCheckpoints, Runnable end) {
    held = manyCheckpoints;
    death = end;
    calls.clear();
    struck = false;
    next = strike;
  }

  /** Whether sources wait for checkpoints. */
  boolean isHeld() {
    return held;
  }

  /** Says how many calls there are, with this one. */
  long before(Strike.Call call) {
    long number = calls.computeIfAbsent(call, any -> new AtomicLong()).incrementAndGet();
    strikeAt(call, number, false);
    return number;
  }

  void after(Strike.Call call, long number) {
    strikeAt(call, number, true);
  }

  private void strikeAt(Strike.Call call, long number, boolean after) {
    Optional<Strike> strike = next;
    if (strike.equals(Optional.of(new Strike(call, number, after)))) {
      next = Optional.empty();
      struck = true;
      death.run();
      standStill();
      throw new StrikeException(strike.get());
    }
  }

  /** The dead do nothing until they are taken away. */
  private static void standStill() {
    long until = System.nanoTime() + LONGEST_NANOS;
    while (!Thread.currentThread().isInterrupted() && System.nanoTime() - until < 0) {
      LockSupport.parkNanos(LONGEST_NANOS);
    }
  }

  /** Whether the failure of this attempt was on purpose. */
  boolean hasStruck() {
    return struck;
  }

  /** How often each method was called; in an order that is always the same. */
  Map<Strike.Call, Long> counted() {
    Map<Strike.Call, Long> counted = new TreeMap<>(ORDER);
    calls.forEach((call, number) -> counted.put(call, number.get()));
    return counted;
  }
}

package io.cairn.trial;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Holds some tasks back at their first record, until the rest of the job has done all that it can.
 * An operator with several inputs then gets the records of its other inputs first.
 *
 * <p>The times in this class decide only how far the other inputs get ahead. A correct job commits
 * the same output for all of them.
 */
final class LateStart implements Probe {
  /** The longest hold. No checkpoint may begin before it, or its barrier would stop all inputs. */
  static final Duration LONGEST = Duration.ofSeconds(1);

  /** The hold ends if no other operator emits its first record within this time. */
  private static final long FIRST_RECORD_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  /** The hold ends if the other operators have emitted records, and then none for this time. */
  private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Predicate<Task> held;
  private final Set<Task> started = ConcurrentHashMap.newKeySet();
  private final AtomicLong progress = new AtomicLong();

  LateStart(Predicate<Task> held) {
    this.held = held;
  }

  @Override
  public void emitting(Task task, Port port, Object record) {
    progress.incrementAndGet();
  }

  @Override
  public void calling(Task task, String method) {
    boolean works = method.equals("poll") || method.equals("process");
    if (works && held.test(task) && started.add(task)) {
      hold();
    }
  }

  private void hold() {
    long begun = System.nanoTime();
    long seen = 0;
    long until = begun + FIRST_RECORD_NANOS;
    for (long now = begun;
        now - until < 0
            && now - begun < LONGEST.toNanos()
            && !Thread.currentThread().isInterrupted();
        now = System.nanoTime()) {
      if (progress.get() != seen) {
        seen = progress.get();
        until = now + IDLE_NANOS;
      }
      LockSupport.parkNanos(IDLE_NANOS / 10);
    }
  }
}

package io.cairn.process.health;

import io.cairn.process.metrics.Metrics;
import io.cairn.process.threads.Repeated;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether one of the threads without which a coordinator or an agent cannot work stands
 * still. Twice a second, it looks which task each thread is in. A thread stands still when it has
 * spent {@link #STUCK_MILLIS} in one task. That time is counted so that load never adds up to it:
 *
 * <ul>
 *   <li>Each task begins at zero, however long it has been queued.
 *   <li>While a thread computes, only its processor time counts. An endless loop is thus found, but
 *       a thread that must share its processor is not blamed.
 *   <li>The time before a late look does not count, because the whole process may have been paused.
 * </ul>
 *
 * <p>This class is thread-safe, and none of its public methods blocks.
 */
public final class EssentialThreads {
  /** The shortest standstill. The tasks of essential threads normally take milliseconds. */
  public static final long STUCK_MILLIS = 5_000;

  static final long LOOK_MILLIS = 500;

  private static final Logger LOG = LoggerFactory.getLogger(EssentialThreads.class);

  private final List<ThreadWork> components = new CopyOnWriteArrayList<>();
  private final List<EventLoop> loops = new CopyOnWriteArrayList<>();
  private final LongSupplier nanoClock;
  private final ToLongFunction<Thread> processorNanos;
  private volatile Optional<Standstill> longest = Optional.empty();

  // Only the thread that looks uses these fields.
  private Map<Thread, Seen> seen = Map.of();
  private long lookedNanos;

  /**
   * A thread that is stuck.
   *
   * @param thread the thread's name
   * @param millis how long it has been stuck, which is at least {@link #STUCK_MILLIS}
   */
  public record Standstill(String thread, long millis) {
    /** Returns a sentence for people. */
    public String describe() {
      return "the thread '" + thread + "' has stood still for " + millis / 1_000 + " s";
    }
  }

  /** What a look has found out about a thread that was in a task. */
  private record Seen(long task, long processorNanos, long stillNanos) {}

  /** Creates an instance that watches nothing yet. */
  public EssentialThreads() {
    this(System::nanoTime, EssentialThreads::processorNanosOf);
  }

  EssentialThreads(LongSupplier nanoClock, ToLongFunction<Thread> processorNanos) {
    this.nanoClock = nanoClock;
    this.processorNanos = processorNanos;
    this.lookedNanos = nanoClock.getAsLong();
  }

  @SuppressWarnings("deprecation") // Java 17 does not have the successor of getId.
  private static long processorNanosOf(Thread thread) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    return threads.isThreadCpuTimeSupported() ? threads.getThreadCpuTime(thread.getId()) : 0;
  }

  /** Watches the threads of a component. */
  public void watch(ThreadWork component) {
    components.add(component);
  }

  /**
   * Watches an event loop with one thread, whose tasks cannot be noted. It stands still while it
   * neither runs a task that was given to it nor uses the processor.
   */
  public void watchLoop(Executor loop) {
    loops.add(new EventLoop(loop));
  }

  /** Starts the thread that looks, and adds the longest standstill to the metrics. */
  public Repeated.Running start(Metrics metrics) {
    metrics.gauge(
        "thread.standstill",
        "seconds",
        "How long an essential thread has been stuck; 0 if none is",
        () -> longest.map(Standstill::millis).orElse(0L) / 1e3);
    return new Repeated("watch the essential threads", this::look)
        .start("thread-watch", 0, LOOK_MILLIS);
  }

  /** Returns the longest current standstill, or nothing if no thread is stuck. */
  public Optional<Standstill> longest() {
    return longest;
  }

  void look() {
    long now = nanoClock.getAsLong();
    boolean late = now - lookedNanos > TimeUnit.MILLISECONDS.toNanos(3 * LOOK_MILLIS);
    long elapsedNanos = late ? 0 : now - lookedNanos;
    lookedNanos = now;
    Map<Thread, Seen> found = new HashMap<>();
    ObjLongConsumer<Thread> reader =
        (thread, task) -> {
          if (task != ThreadWork.IDLE) {
            found.put(thread, see(thread, task, elapsedNanos));
          }
        };
    components.forEach(component -> component.read(reader));
    loops.forEach(loop -> loop.read(reader));
    seen = found;
    longest =
        found.entrySet().stream()
            .max(Comparator.comparingLong(entry -> entry.getValue().stillNanos()))
            .flatMap(entry -> judge(entry.getKey(), entry.getValue()));
  }

  private Seen see(Thread thread, long task, long elapsedNanos) {
    Seen before = seen.get(thread);
    long used = processorNanos.applyAsLong(thread);
    if (before == null || before.task() != task) {
      return new Seen(task, used, 0);
    }
    long computedNanos = used - before.processorNanos();
    // A thread that polls uses a little processor time, but is waiting nevertheless.
    boolean computes = computedNanos > 0 && thread.getState() != Thread.State.TIMED_WAITING;
    return new Seen(task, used, before.stillNanos() + (computes ? computedNanos : elapsedNanos));
  }

  private Optional<Standstill> judge(Thread thread, Seen last) {
    long millis = TimeUnit.NANOSECONDS.toMillis(last.stillNanos());
    if (millis < STUCK_MILLIS) {
      return Optional.empty();
    }
    Standstill standstill = new Standstill(thread.getName(), millis);
    if (longest.isEmpty()) {
      LOG.warn("{}, in {}", standstill.describe(), Arrays.toString(thread.getStackTrace()));
    }
    return Optional.of(standstill);
  }

  /** Keeps at most one empty task in the queue of an event loop. */
  private final class EventLoop {
    private final Executor loop;
    private volatile @Nullable Thread thread;
    private volatile boolean asked;

    EventLoop(Executor loop) {
      this.loop = loop;
    }

    void read(ObjLongConsumer<Thread> reader) {
      Thread known = thread;
      if (!asked) {
        ask();
      } else if (known != null) {
        // The processor time serves as the number of the task, so any use of it is progress.
        reader.accept(known, processorNanos.applyAsLong(known));
      }
    }

    private void ask() {
      asked = true;
      try {
        loop.execute(
            () -> {
              thread = Thread.currentThread();
              asked = false;
            });
      } catch (RejectedExecutionException closed) {
        asked = false;
      }
    }
  }
}

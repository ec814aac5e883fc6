package io.cairn.agent.health;

import io.cairn.process.ExitCode;
import io.cairn.process.FaultHandler;
import io.cairn.process.threads.Daemons;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process when its heap stays exhausted. An {@link OutOfMemoryError} alone does not show
 * that, because the failure of a task frees what its operators hold. But nothing frees a static
 * field, and the agent would then hang with all its jobs.
 *
 * <p>The JVM's counters include garbage, and their meaning differs between collectors. When they
 * show a full heap, this class therefore tries whether there is room. Each allocation may then take
 * minutes, so the threads that decide and that record the exit allocate nothing. This class is
 * thread-safe.
 */
public final class HeapWatch implements AutoCloseable {
  /** The heap is exhausted when less than this share of it can be allocated. */
  private static final int LEAST_PERCENT = 5;

  /** After a task has run out of memory, this share must be free. Its end frees a little anyway. */
  private static final int RECOVERED_PERCENT = 15;

  /** A trial that is still running counts as failing while collections take this share of time. */
  private static final int THRASHING_PERCENT = 75;

  /** The pause between two looks. Counting looks keeps a pause of the process from counting. */
  private static final long LOOK_MILLIS = 1_000;

  /** A failed task gets ten seconds to stop, and so to free its memory. */
  static final int EXHAUSTED_LOOKS = 10;

  /** The counters must show a full heap at so many looks in a row before each trial. */
  static final int FULL_LOOKS = 3;

  /** Every collector treats an array of this size as an ordinary object. */
  private static final int CHUNK_BYTES = 64 << 10;

  /** Neither a hanging disk nor a full pipe delays the exit for longer than this. */
  private static final long LAST_WORDS_MILLIS = 5_000;

  // The reserve must free whole regions of G1, each of which has at most a 1,024th of the heap.
  private static final int RESERVE_DIVISOR = 512;
  private static final long LEAST_RESERVE_BYTES = 2 << 20;
  private static final long MOST_RESERVE_BYTES = 64 << 20;
  private static final int ARRAY_HEADER_BYTES = 64;

  private static final String[] MESSAGES = {"Java heap space", "GC overhead limit"};

  /**
   * The heap. Only {@link #pausedMillis} never waits. Even the counters need the heap's lock, which
   * the threads that ask for collections can keep among themselves for minutes.
   */
  interface Heap {
    /** Returns whether the counters show this percentage as free. */
    boolean isFree(int percent);

    /** Returns whether this percentage is free after collecting the garbage. */
    boolean canAllocate(int percent);

    /** Returns for how long the collectors have paused the process so far. */
    long pausedMillis();

    /**
     * Returns whether a trial may fail although the tasks can go on. ZGC clears the trial's soft
     * reference whenever an allocation waits for it. It never thrashes, but soon throws an error if
     * the heap is really full, so its heap is tried only after such an error.
     */
    boolean failsTrialsEarly();
  }

  private final Heap heap;
  private final AtomicBoolean ranOut = new AtomicBoolean();

  /** The percentage of the trial that is requested or running, or 0 if there is none. */
  private volatile int trialPercent;

  private volatile boolean trialPassed = true;
  private volatile int exhaustedLooks;
  private volatile boolean fatal;
  private volatile boolean closed;

  @SuppressWarnings("UnusedVariable") // It only takes up room until the process halts.
  private volatile byte @Nullable [] reserve;

  // Each of these fields is used by one thread only.
  private int fullLooks;

  private long pausedMillis;
  private boolean afterError;

  HeapWatch(Heap heap) {
    this.heap = heap;
  }

  public static HeapWatch ofThisProcess() {
    Runtime jvm = Runtime.getRuntime();
    // The cycles of a concurrent collector do not pause the process.
    GarbageCollectorMXBean[] collectors =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().endsWith("Cycles"))
            .toArray(GarbageCollectorMXBean[]::new);
    boolean zgc = Stream.of(collectors).anyMatch(one -> one.getName().startsWith("ZGC"));
    return new HeapWatch(
        new Heap() {
          @Override
          public boolean isFree(int percent) {
            return jvm.totalMemory() - jvm.freeMemory() <= jvm.maxMemory() / 100 * (100 - percent);
          }

          @Override
          public boolean canAllocate(int percent) {
            return tryToAllocate(jvm.maxMemory() / 100 * percent);
          }

          @Override
          public long pausedMillis() {
            long millis = 0;
            for (GarbageCollectorMXBean collector : collectors) {
              millis += collector.getCollectionTime();
            }
            return millis;
          }

          @Override
          public boolean failsTrialsEarly() {
            return zgc;
          }
        });
  }

  /** The trial holds its memory softly, so that it cannot make another thread's allocation fail. */
  private static boolean tryToAllocate(long bytes) {
    try {
      SoftReference<List<byte[]>> held = new SoftReference<>(new ArrayList<>());
      for (long taken = 0; taken < bytes; taken += CHUNK_BYTES) {
        if (!add(new byte[CHUNK_BYTES], held)) {
          return false;
        }
      }
      held.clear();
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    }
  }

  private static boolean add(byte[] chunk, SoftReference<List<byte[]>> held) {
    List<byte[]> chunks = held.get();
    return chunks != null && chunks.add(chunk);
  }

  /**
   * Starts the watch. All its threads start now, because that needs memory too.
   *
   * @param lastWords records why the process ends, and must allocate nothing
   */
  void start(Runnable lastWords) {
    long share = Runtime.getRuntime().maxMemory() / RESERVE_DIVISOR;
    long bytes = Math.min(MOST_RESERVE_BYTES, Math.max(LEAST_RESERVE_BYTES, share));
    reserve = new byte[(int) bytes - ARRAY_HEADER_BYTES];
    // The first use of a class allocates memory.
    boolean unused = isOfHeap(new OutOfMemoryError()) || tryToAllocate(1);
    int unusedLooks = looksIn(LOOK_MILLIS);
    Thread hook = new Thread(() -> {});
    Runtime.getRuntime().addShutdownHook(hook); // This initializes the class that halts the JVM.
    Runtime.getRuntime().removeShutdownHook(hook);
    Thread trials = Daemons.of("heap-trial", () -> repeat(this::runTrial));
    Thread watch =
        Daemons.of(
            "heap-watch",
            () -> {
              repeat(
                  () -> {
                    look();
                    LockSupport.unpark(trials);
                  });
              if (fatal) {
                lastWords.run();
                halt();
              }
            });
    trials.start();
    watch.start();
    Daemons.of("heap-exit", () -> haltAfter(watch)).start();
  }

  private void haltAfter(Thread watch) {
    repeat(() -> {});
    for (long waited = 0; watch.isAlive() && waited < LAST_WORDS_MILLIS; waited += LOOK_MILLIS) {
      pause();
    }
    if (fatal) {
      halt();
    }
  }

  /**
   * Frees the reserve first. With G1, even a halt does not end the process while other threads ask
   * for one full collection after another, and that can go on for minutes.
   */
  private void halt() {
    reserve = null;
    Runtime.getRuntime().halt(ExitCode.NEEDS_RESTART);
  }

  private void repeat(Runnable step) {
    while (!closed && !fatal) {
      pause();
      step.run();
    }
  }

  private static void pause() {
    LockSupport.parkNanos(LOOK_MILLIS * 1_000_000);
  }

  /** Runs the trial that a look has requested, if there is one. */
  void runTrial() {
    if (trialPercent > 0) {
      fullLooks = heap.isFree(RECOVERED_PERCENT) ? 0 : fullLooks % FULL_LOOKS + 1;
      trialPassed =
          fullLooks == 0
              || (fullLooks < FULL_LOOKS && !isExhausted())
              || heap.canAllocate(trialPercent);
      trialPercent = 0;
    }
  }

  /** Looks at the heap once. Only one thread may call this method. */
  void look() {
    long pausedBefore = pausedMillis;
    pausedMillis = heap.pausedMillis();
    int thrashed = looksIn(pausedMillis - pausedBefore);
    int looks = exhaustedLooks;
    if (trialPercent > 0) {
      // A trial is also slow on a busy machine, but then the time does not go to the collectors.
      looks += thrashed;
      exhaustedLooks = looks;
    } else {
      looks = !trialPassed ? looks + Math.max(1, thrashed) : ranOut.get() ? 1 : 0;
      exhaustedLooks = looks;
      afterError = ranOut.getAndSet(false) || (afterError && looks > 0);
      trialPercent = afterError ? RECOVERED_PERCENT : heap.failsTrialsEarly() ? 0 : LEAST_PERCENT;
    }
    if (looks >= EXHAUSTED_LOOKS) {
      fatal = true;
    }
  }

  /**
   * Returns for how many looks a time of collections counts. This thread does not run during a
   * collection. But a single long one, as on a large heap, must not decide.
   */
  private static int looksIn(long paused) {
    return paused < LOOK_MILLIS * THRASHING_PERCENT / 100
        ? 0
        : (int) Math.min(EXHAUSTED_LOOKS / 2, Math.max(1, paused / LOOK_MILLIS));
  }

  /** Notes that a task has run out of memory. The heap counts as exhausted until it shows room. */
  public void taskRanOut() {
    ranOut.set(true);
  }

  /** Returns whether the process will end unless memory is freed. */
  public boolean isExhausted() {
    return ranOut.get() || exhaustedLooks > 0 || fatal;
  }

  /** Returns whether the process is about to end. */
  boolean isFatal() {
    return fatal;
  }

  /** Returns a handler that blames the jobs, and not Cairn, if an agent's thread lacks heap. */
  public FaultHandler before(FaultHandler others) {
    return (what, cause) -> {
      if (isOfHeap(cause)) {
        fatal = true;
        // The thread has left its work half done, and must not begin the next.
        while (!closed) {
          pause();
        }
      } else {
        others.halt(what, cause);
      }
    };
  }

  private static boolean isOfHeap(@Nullable Throwable cause) {
    String message = cause instanceof OutOfMemoryError ? String.valueOf(cause.getMessage()) : null;
    for (String known : MESSAGES) {
      if (message != null && message.startsWith(known)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() {
    closed = true;
    reserve = null;
  }
}

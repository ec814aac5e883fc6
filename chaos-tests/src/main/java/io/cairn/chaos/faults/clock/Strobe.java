package io.cairn.chaos.faults.clock;

import io.cairn.localcluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Makes a process's fake wall clock jump back and forth. A background thread performs the jumps.
 * After each jump, it waits until the process has been observed to use the new time. Closing the
 * strobe restores the correct time. Only one thread may call the methods of this class.
 */
public final class Strobe implements AutoCloseable {
  /** Tests whether a process's clock is ahead by a given offset. The strobe's thread calls it. */
  public interface Seen {
    boolean fast(Duration by) throws Exception;
  }

  private static final Duration SEEN_WITHIN = Duration.ofSeconds(90);

  private final FakeClock clock;
  private final Duration width;
  private final Seen seen;
  private final Thread thread = new Thread(this::run, "strobe");
  private final AtomicInteger jumps = new AtomicInteger();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile boolean closed;

  private Strobe(FakeClock clock, Duration width, Seen seen) {
    this.clock = clock;
    this.width = width;
    this.seen = seen;
  }

  /** Starts a strobe that alternates the clock's offset between {@code width} and zero. */
  public static Strobe start(FakeClock clock, Duration width, Seen seen) {
    Strobe strobe = new Strobe(clock, width, seen);
    strobe.thread.setDaemon(true);
    strobe.thread.start();
    return strobe;
  }

  /** Returns how many jumps the process has been observed to make. */
  public int jumps() {
    return jumps.get();
  }

  private void run() {
    try {
      for (Duration next = width; !closed; next = next.isZero() ? width : Duration.ZERO) {
        Duration fast = next;
        clock.set(fast);
        Await.until(
            SEEN_WITHIN,
            () -> closed || seen.fast(fast),
            () -> "a process uses a clock that is ahead by " + fast);
        if (!closed) {
          jumps.incrementAndGet();
        }
      }
    } catch (IOException | AssertionError e) {
      failure.set(e);
    }
  }

  @Override
  public void close() throws IOException {
    closed = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while stopping the clock strobe", e);
    }
    clock.set(Duration.ZERO);
    Throwable failed = failure.get();
    if (failed != null) {
      throw new IOException("the clock strobe failed", failed);
    }
  }
}

package io.cairn.chaos.faults.net;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One direction of the traffic between two processes, inside the proxy that injects network faults.
 * The proxy forwards data in chunks, each of which is the result of one read from a socket.
 *
 * <p>A link's {@link LinkState} determines whether chunks are held back, delayed, lost or
 * throttled. The state applies to all connections between the two processes. The link counts how
 * often it has affected their traffic. This class is thread-safe.
 */
public final class Link {
  /** The delay before a lost packet is sent again. This is Linux's minimum. */
  static final Duration RETRANSMISSION = Duration.ofMillis(200);

  /**
   * The maximum number of times in a row that a chunk is lost. That many losses delay the chunk by
   * three seconds.
   */
  private static final int MOST_LOSSES = 4;

  private final Random random;
  private final AtomicLong passed = new AtomicLong();
  private final AtomicLong affected = new AtomicLong();
  private LinkState state = LinkState.HEALTHY;

  Link(long seed) {
    this.random = new Random(seed);
  }

  /** Returns how many bytes have passed through the link. */
  public long passedBytes() {
    return passed.get();
  }

  /** Returns how many chunks and connection attempts were held back, delayed, lost or throttled. */
  public long affected() {
    return affected.get();
  }

  synchronized void set(LinkState next) {
    state = next;
    notifyAll();
  }

  synchronized LinkState state() {
    return state;
  }

  /**
   * Returns when a chunk that is sent now is due to arrive, as a value of {@link System#nanoTime}.
   */
  synchronized long arrival(long now) {
    long late = state.delay().toNanos();
    long again = RETRANSMISSION.toNanos();
    for (int i = 0; i < MOST_LOSSES && random.nextDouble() < state.loss(); i++) {
      late += again;
      again *= 2;
    }
    if (late > 0) {
      affected.incrementAndGet();
    }
    return now + late;
  }

  /** Waits until a chunk is due and the link is open. */
  synchronized void awaitOpen(long due) throws InterruptedException {
    boolean held = false;
    for (long left = due - System.nanoTime(); !state.open() || left > 0; ) {
      if (!state.open() && !held) {
        held = true;
        affected.incrementAndGet();
      }
      if (state.open()) {
        wait(left / 1_000_000, (int) (left % 1_000_000));
      } else {
        wait();
      }
      left = due - System.nanoTime();
    }
  }

  /** Counts these bytes, and waits for as long as the link's bandwidth needs to carry them. */
  void carry(int bytes) throws InterruptedException {
    passed.addAndGet(bytes);
    long perSecond = state().bytesPerSecond();
    if (perSecond > 0) {
      affected.incrementAndGet();
      long end = System.nanoTime() + (long) (bytes * 1e9 / perSecond);
      synchronized (this) {
        // Stop waiting when the bandwidth changes, for example because the link was healed.
        for (long left = end - System.nanoTime();
            left > 0 && state.bytesPerSecond() == perSecond; ) {
          wait(left / 1_000_000, (int) (left % 1_000_000));
          left = end - System.nanoTime();
        }
      }
    }
  }
}

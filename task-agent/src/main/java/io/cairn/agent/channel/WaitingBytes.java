package io.cairn.agent.channel;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes that this agent's tasks have emitted and cannot send yet for lack of credit, and
 * sets a limit for them. A limit per channel is not enough, because an all-to-all exchange between
 * a thousand tasks has a million channels. This class is thread-safe.
 */
public final class WaitingBytes {
  private static final long AT_LEAST = 16 << 20;

  /**
   * The limit is the heap size divided by this number. The rest of the heap is for user code and
   * for data in flight.
   */
  private static final int HEAP_DIVISOR = 8;

  private final AtomicLong bytes = new AtomicLong();
  private final long limit = Math.max(AT_LEAST, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);

  WaitingBytes() {}

  /** Adds bytes to the count, or subtracts them if the argument is negative. */
  public void add(int more) {
    bytes.addAndGet(more);
  }

  /** Returns whether the limit is exceeded, so that tasks should wait before they emit more. */
  public boolean isFull() {
    return bytes.get() > limit;
  }
}

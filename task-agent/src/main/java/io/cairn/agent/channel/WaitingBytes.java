package io.cairn.agent.channel;

import java.util.concurrent.atomic.AtomicLong;

/**
 * What the tasks of this agent have emitted and may not send yet. Credits alone are no bound: a
 * thousand tasks, all to all, have a million channels. Any thread.
 */
public final class WaitingBytes {
  private static final long AT_LEAST = 16 << 20;

  /** Of the heap; the rest is user code's, and what is under way. */
  private static final int PART = 8;

  private final AtomicLong bytes = new AtomicLong();
  private final long limit = Math.max(AT_LEAST, Runtime.getRuntime().maxMemory() / PART);

  WaitingBytes() {}

  /** So many more; negative: fewer. */
  public void add(int more) {
    bytes.addAndGet(more);
  }

  /** Whether no more should come. */
  public boolean isFull() {
    return bytes.get() > limit;
  }
}

package io.cairn.process.threads;

import java.util.ArrayDeque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Runs the writes to one log on a thread of its own, in the order of their arrival. A pipe or a
 * disk may never answer, and then only that thread waits. When the queue is full, further writes
 * are dropped and counted. This class is thread-safe, and holds no lock during a write.
 */
public final class WriteQueue implements AutoCloseable {
  /**
   * The longest wait for queued writes. A working disk or pipe takes a full queue in less than a
   * second.
   */
  public static final long FLUSH_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final Set<WriteQueue> OPEN = ConcurrentHashMap.newKeySet();

  private final long capacity;
  private final LongConsumer reportLoss;

  // This object's lock guards these fields. A write stays in the queue until it has ended.
  private final ArrayDeque<Write> queue = new ArrayDeque<>();
  private long size;
  private long ended;
  private long dropped;
  private long reported;
  private boolean closed;

  private record Write(long size, Runnable action) {}

  private WriteQueue(long capacity, LongConsumer reportLoss) {
    this.capacity = capacity;
    this.reportLoss = reportLoss;
  }

  /**
   * Starts a queue and its thread.
   *
   * @param capacity the greatest total size of the queued writes, in a unit of the caller's choice
   * @param reportLoss gets the number of dropped writes when the queue has room again, on its
   *     thread
   */
  public static WriteQueue start(String thread, long capacity, LongConsumer reportLoss) {
    WriteQueue started = new WriteQueue(capacity, reportLoss);
    Daemons.of(thread, started::run).start();
    OPEN.add(started);
    return started;
  }

  /**
   * Waits for the writes that are now in any queue of this process, but for two seconds at most. A
   * process calls this method before it ends.
   */
  public static void flushAll() {
    long deadlineNanos = System.nanoTime() + FLUSH_NANOS;
    for (WriteQueue open : OPEN) {
      open.flush(deadlineNanos);
    }
  }

  /** Queues a write, or drops it if it does not fit. An empty queue takes a write of any size. */
  public synchronized void add(long writeSize, Runnable action) {
    if (closed || (size + Math.min(writeSize, capacity) > capacity)) {
      dropped++;
      return;
    }
    Write write = new Write(Math.min(writeSize, capacity), action);
    queue.add(write);
    size += write.size();
    notifyAll();
  }

  /** Returns the total size of the writes that have not ended. */
  public synchronized long size() {
    return size;
  }

  /** Returns how many writes have been dropped. */
  public synchronized long dropped() {
    return dropped;
  }

  /** Takes no more writes, and waits up to two seconds for the queued ones. */
  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
    flush(System.nanoTime() + FLUSH_NANOS);
    OPEN.remove(this);
  }

  /** Waits despite an interrupt, because a thread that halts the process has often had one. */
  public synchronized void flush(long deadlineNanos) {
    boolean interrupted = false;
    long goal = ended + queue.size();
    while (ended < goal && deadlineNanos - System.nanoTime() > 0) {
      try {
        TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    while (awaitWrite()) {
      boolean failed = false;
      try {
        first().action().run();
        long lost = takeLoss();
        if (lost > 0) {
          reportLoss.accept(lost);
        }
      } catch (RuntimeException | Error e) { // Logging this could fail in the same way, for ever.
        failed = true;
      }
      removeFirst(failed);
    }
  }

  private synchronized boolean awaitWrite() {
    while (queue.isEmpty() && !closed) {
      try {
        wait();
      } catch (InterruptedException ignored) {
        // Only close ends this thread. A job's code may interrupt any thread of its agent.
      }
    }
    return !queue.isEmpty();
  }

  private synchronized Write first() {
    return queue.element();
  }

  private synchronized long takeLoss() {
    long lost = size <= capacity / 2 && !closed ? dropped - reported : 0;
    reported += lost;
    return lost;
  }

  private synchronized void removeFirst(boolean failed) {
    size -= queue.remove().size();
    ended++;
    dropped += failed ? 1 : 0;
    notifyAll();
  }
}

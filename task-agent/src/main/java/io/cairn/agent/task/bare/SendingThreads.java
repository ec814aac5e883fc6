package io.cairn.agent.task.bare;

/**
 * What a task needs to share its output channels with the threads of its bare operator: a lock, a
 * way to wait for credit, and a clock. Any thread may call these methods.
 */
public interface SendingThreads {
  /** Returns whether the caller is the task's own thread. */
  boolean isOwnThread();

  /** Takes the lock of the channels, which is reentrant. */
  void lock();

  /** Takes the lock, unless the caller is interrupted first. */
  void lockInterruptibly() throws InterruptedException;

  /** Takes the lock if it is free, and returns whether it was. */
  boolean tryLock();

  /** Releases the lock. */
  void unlock();

  /** Returns how often credit has arrived, or a channel has failed. */
  long arrivals();

  /** Waits until there are more {@link #arrivals} than these. */
  void awaitMoreThan(long arrivals) throws InterruptedException;

  /** Ends the waits for credit, as an arrival does. */
  void wakeAll();

  /** Marks the caller as interrupted again, after it has caught the exception. */
  void keepInterrupt();

  /** Returns the time of the task's monotonic clock. */
  long nanos();
}

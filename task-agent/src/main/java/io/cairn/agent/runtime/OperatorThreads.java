package io.cairn.agent.runtime;

import io.cairn.agent.task.bare.SendingThreads;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Lets the threads of a bare operator take turns with its task. This class is thread-safe. */
final class OperatorThreads implements SendingThreads {
  private final ReentrantLock lock = new ReentrantLock();
  private final CreditSignal credits;
  private final BooleanSupplier isOwnThread;

  OperatorThreads(CreditSignal credits, BooleanSupplier isOwnThread) {
    this.credits = credits;
    this.isOwnThread = isOwnThread;
  }

  @Override
  public boolean isOwnThread() {
    return isOwnThread.getAsBoolean();
  }

  @Override
  public void lock() {
    lock.lock();
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    lock.lockInterruptibly();
  }

  @Override
  public boolean tryLock() {
    return lock.tryLock();
  }

  @Override
  public void unlock() {
    lock.unlock();
  }

  @Override
  public long arrivals() {
    return credits.arrivals();
  }

  @Override
  public void awaitMoreThan(long arrivals) throws InterruptedException {
    credits.awaitMoreThan(arrivals);
  }

  @Override
  public void wakeAll() {
    credits.arrived();
  }

  @Override
  public void keepInterrupt() {
    Thread.currentThread().interrupt();
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }
}

package io.cairn.agent.task;

/** Lets other threads than a chain's wait for credit on its channels. This class is thread-safe. */
public final class CreditSignal {
  private long arrivals;

  /** Creates a signal for which no credit has arrived. */
  public CreditSignal() {}

  /** Notes that a channel has got credit, or has failed. */
  public synchronized void arrived() {
    arrivals++;
    notifyAll();
  }

  synchronized long arrivals() {
    return arrivals;
  }

  synchronized void awaitMoreThan(long seen) throws InterruptedException {
    while (arrivals == seen) {
      wait();
    }
  }
}

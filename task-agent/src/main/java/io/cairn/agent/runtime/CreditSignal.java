package io.cairn.agent.runtime;

/** Lets other threads than a chain's wait for credit on its channels. This class is thread-safe. */
final class CreditSignal {
  private long arrivals;

  /** Notes that a channel has got credit, or has failed. */
  synchronized void arrived() {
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

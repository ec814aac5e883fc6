package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

class StuckCallTest {
  private final StuckCall call = new StuckCall();
  private long nanos;

  /** Takes six samples, two seconds apart, and returns for how many seconds the task is stuck. */
  private long seconds(int progress, boolean outage, String... classes) {
    List<StackTraceElement> stack =
        Arrays.stream(classes).map(name -> new StackTraceElement(name, "run", null, 1)).toList();
    long stuck = 0;
    for (long i = 0; i < 6; i++) {
      nanos += TimeUnit.SECONDS.toNanos(2);
      stuck = call.look(i * progress, outage, () -> stack, nanos).nanos();
    }
    return TimeUnit.NANOSECONDS.toSeconds(stuck);
  }

  @Test
  void aReadInTheJobsCodeCountsUntilItReturns() {
    assertEquals(
        10, seconds(0, false, "java.net.Socket", "shop.Lookup", "io.cairn.agent.task.Chain"));
    assertEquals(0, seconds(1, false, "java.net.Socket", "shop.Lookup"));
  }

  @Test
  void backpressureStoresAndReportedOutagesDoNotCount() {
    assertEquals(
        0, seconds(0, false, "java.lang.Object", CreditSignal.class.getName(), "shop.Source"));
    assertEquals(
        0,
        seconds(
            0,
            false,
            "org.apache.hadoop.ipc.Client",
            "io.cairn.storage.blob.HadoopBlobStore",
            "shop.Source"));
    assertEquals(0, seconds(0, true, "java.net.Socket", "shop.Source"));
  }

  @Test
  void aThreadThatWaitsForALockShowsTheStackOfItsHolder() throws InterruptedException {
    ReentrantLock lock = new ReentrantLock();
    Thread waiting = new Thread(lock::lock);
    lock.lock();
    try {
      waiting.start();
      while (waiting.getState() != Thread.State.WAITING) {
        waiting.join(1);
      }
      assertTrue(StuckCall.stackOf(waiting).toString().contains("ShowsTheStackOfItsHolder"));
    } finally {
      lock.unlock();
    }
  }
}

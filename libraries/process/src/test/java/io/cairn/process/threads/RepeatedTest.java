package io.cairn.process.threads;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RepeatedTest {
  @Test
  void aScheduleGoesOnAfterATurnThatFailed() throws InterruptedException {
    CountDownLatch turns = new CountDownLatch(3);
    ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused =
          thread.scheduleWithFixedDelay(
              new Repeated(
                  "count",
                  () -> {
                    turns.countDown();
                    throw new AssertionError("turn " + turns.getCount());
                  }),
              0,
              1,
              TimeUnit.MILLISECONDS);
      assertTrue(turns.await(60, TimeUnit.SECONDS));
    } finally {
      thread.shutdownNow();
    }
  }
}

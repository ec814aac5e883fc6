package io.cairn.process.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.process.threads.Daemons;
import java.util.ArrayDeque;
import java.util.concurrent.ExecutorService;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** The test's own thread is the watched one, and the test sets both clocks. */
class EssentialThreadsTest {
  private long nowMillis;
  private long processorMillis = 1;
  private final ThreadWork work = new ThreadWork();
  private final EssentialThreads threads =
      new EssentialThreads(() -> nowMillis * 1_000_000, thread -> processorMillis * 1_000_000);

  EssentialThreadsTest() {
    threads.watch(work);
  }

  /** Lets time pass, and returns the length of the standstill, or 0. */
  private long after(int seconds, Runnable betweenLooks) {
    threads.look();
    for (long end = nowMillis + seconds * 1_000L; nowMillis < end; ) {
      nowMillis += EssentialThreads.LOOK_MILLIS;
      betweenLooks.run();
      threads.look();
    }
    return threads.longest().map(EssentialThreads.Standstill::millis).orElse(0L);
  }

  @Test
  void aThreadThatWaitsInOneTaskStandsStillUntilThatTaskEnds() {
    work.begin();
    assertEquals(0, after(4, () -> {}));
    assertEquals(7_000, after(3, () -> {}));
    assertEquals(Thread.currentThread().getName(), threads.longest().orElseThrow().thread());
    work.end();
    assertEquals(0, after(60, () -> {}));
  }

  @Test
  void aLongQueueIsNoStandstill() {
    work.begin();
    assertEquals(0, after(60, work::advance));
  }

  @Test
  void pausesOfTheWholeProcessAreNoStandstill() {
    work.begin();
    assertEquals(0, after(600, () -> nowMillis += 10_000));
  }

  @Test
  void aSmallShareOfTheProcessorIsNoStandstillButAnEndlessLoopIs() {
    work.begin();
    assertEquals(0, after(60, () -> processorMillis += 10));
    assertEquals(6_200, after(5, () -> processorMillis += 500));
  }

  @Test
  void callbacksAndTheTasksOfAPoolAreWatched() throws Exception {
    assertEquals(6_000, work.around(LongSupplier.class, () -> after(6, () -> {})).getAsLong());
    assertEquals(0, after(6, () -> {}));
    ExecutorService pool = work.pool(1, Daemons.named("pool"));
    assertEquals(6_000, pool.submit(() -> after(6, () -> {})).get());
    pool.shutdown();
  }

  @Test
  void anEventLoopStandsStillOnlyWhileItNeitherAnswersNorComputes() {
    ArrayDeque<Runnable> loop = new ArrayDeque<>();
    threads.watchLoop(loop::add);
    assertEquals(0, after(60, () -> loop.remove().run()));
    assertEquals(0, after(60, () -> processorMillis += 500));
    assertEquals(6_000, after(6, () -> {}));
    assertEquals(1, loop.size());
    assertEquals(0, after(1, () -> loop.remove().run()));
  }
}

package io.cairn.process.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.process.launch.Jvm;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;

class CommonPoolTest {

  /** A process of its own: the pool of this one is made already. */
  static final class Shown {
    private Shown() {}

    public static void main(String[] args) {
      CommonPool.prepare();
      ForkJoinPool pool = ForkJoinPool.commonPool();
      boolean used = new CompletableFuture<Void>().defaultExecutor().equals(pool);
      System.out.print(pool.getParallelism() + " " + used);
    }
  }

  private static String shown(String... options) throws Exception {
    return Jvm.plain()
        .with(options)
        .launch(Shown.class)
        .runWithErrorsApart(Duration.ofMinutes(1))
        .requireSuccess();
  }

  @Test
  void aSmallMachineHasAPoolThatFuturesUse() throws Exception {
    assertEquals("2 true", shown("-XX:ActiveProcessorCount=1"));
    assertEquals("2 true", shown("-XX:ActiveProcessorCount=2"));
  }

  @Test
  void aLargerOneAndWhoKnowsBetterAreLeftAlone() throws Exception {
    assertEquals("3 true", shown("-XX:ActiveProcessorCount=4"));
    String chosen = "-Djava.util.concurrent.ForkJoinPool.common.parallelism=1";
    // Since Java 25, futures use the pool whatever its size is.
    boolean used = Runtime.version().feature() >= 25;
    assertEquals("1 " + used, shown("-XX:ActiveProcessorCount=2", chosen));
  }
}

package io.cairn.chaos.faults.clock;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.localcluster.Await;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM goes by the clock that it is given, and its monotonic clock is nobody's. */
@Tag("slow")
class FakeClockTest {
  private static final Duration BOUND = Duration.ofSeconds(60);
  private static final Duration TOLERANCE = Duration.ofMinutes(2);

  @TempDir Path root;

  private record Reading(long wallMillis, long nanos) {}

  /** By the test's thread and the strobe's, one after the other. */
  private static Reading read(ChildProcess process) throws IOException {
    synchronized (process) {
      process.tell("");
      String[] words = process.nextLine(BOUND).orElseThrow().split(" ", -1);
      return new Reading(Long.parseLong(words[0]), Long.parseLong(words[1]));
    }
  }

  private static boolean isFast(Reading reading, Duration by) {
    long fast = reading.wallMillis() - System.currentTimeMillis();
    return Math.abs(fast - by.toMillis()) < TOLERANCE.toMillis();
  }

  @Test
  void theWallClockJumpsAndTheMonotonicOneDoesNot() throws Exception {
    assumeTrue(FakeClock.missing().isEmpty(), "skipped: " + FakeClock.missing().orElse(""));
    FakeClock clock = new FakeClock(root.resolve("clock"));
    Launch launch = Jvm.plain().launch(ClockReader.class).with(clock.environment());
    try (ChildProcess process = launch.start("reader", root.resolve("reader.log"))) {
      Reading first = read(process);
      long began = System.nanoTime();
      assertTrue(isFast(first, Duration.ZERO), first.toString());
      for (Duration fast : new Duration[] {Duration.ofHours(3), Duration.ofDays(-40)}) {
        clock.set(fast);
        Await.until(BOUND, () -> isFast(read(process), fast), () -> "fast by " + fast);
      }
      try (Strobe strobe =
          Strobe.start(clock, Duration.ofHours(1), by -> isFast(read(process), by))) {
        Await.until(BOUND, () -> strobe.jumps() >= 4, () -> "forth and back, twice");
      }
      Await.until(BOUND, () -> isFast(read(process), Duration.ZERO), () -> "true again");
      Reading last = read(process);
      long passed = last.nanos() - first.nanos();
      assertTrue(passed > 0 && passed < System.nanoTime() - began + TOLERANCE.toNanos());
    }
  }
}

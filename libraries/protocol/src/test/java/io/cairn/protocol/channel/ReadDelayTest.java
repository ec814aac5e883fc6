package io.cairn.protocol.channel;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.DefaultEventLoopGroup;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ReadDelayTest {
  private static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() - deadline < 0, "the condition is not reached");
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }

  @Test
  void oneBusyLoopIsADelayUntilItHasCaughtUp() {
    EventLoopGroup loops = new DefaultEventLoopGroup(2);
    Semaphore free = new Semaphore(0);
    try {
      ReadDelay delay = new ReadDelay(loops);
      loops.execute(free::acquireUninterruptibly);
      await(() -> delay.nanos() > Duration.ofMillis(300).toNanos());
      free.release();
      await(() -> delay.nanos() == 0);
    } finally {
      free.release();
      var unused = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }
}

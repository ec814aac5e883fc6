package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.InputChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Of the ways to wake a chain. */
@Tag("slow")
class ChainInboxTest {
  private static final long LONG_NANOS = TimeUnit.MINUTES.toNanos(5);
  private static final ChannelBuffer BARRIER = new ChannelBuffer(new byte[10], 10);
  private static final ChannelBuffer RECORDS = new ChannelBuffer(new byte[] {2, 7}, 2);

  private final ChainInbox inbox = new ChainInbox(reason -> {});
  private final InputChannel first = port(0);
  private final InputChannel second = port(1);

  private InputChannel port(int index) {
    return new InputChannel(new ChannelKey(1, 1, 0, index, 9), index, inbox);
  }

  /** Ends when the chain is awake again. */
  private CompletableFuture<Void> sleeping(long nanos, int barriers) {
    CompletableFuture<Void> awake =
        CompletableFuture.runAsync(
            () -> {
              try {
                inbox.await(System.nanoTime() + nanos, barriers, 0);
              } catch (InterruptedException e) {
                throw new AssertionError(e);
              }
            });
    while (!awake.isDone() && inbox.waited().equals(WaitTimes.NONE)) {
      Thread.onSpinWait();
    }
    return awake;
  }

  private static void assertSleeps(CompletableFuture<Void> awake) {
    assertThrows(TimeoutException.class, () -> awake.get(50, TimeUnit.MILLISECONDS));
  }

  @Test
  void onlyTheLastBarrierWakesIt() throws Exception {
    CompletableFuture<Void> awake = sleeping(LONG_NANOS, 2);
    inbox.available(first, BARRIER);
    assertSleeps(awake);
    inbox.available(second, BARRIER);
    awake.get(60, TimeUnit.SECONDS);
    inbox.await(System.nanoTime() + LONG_NANOS, 2, 0); // what is there is no reason to sleep
  }

  @Test
  void aRecordWakesItAtOnce() throws Exception {
    CompletableFuture<Void> awake = sleeping(LONG_NANOS, 3);
    inbox.available(first, BARRIER);
    inbox.available(second, RECORDS);
    awake.get(60, TimeUnit.SECONDS);
  }

  @Test
  void newsWakesIt() throws Exception {
    CompletableFuture<Void> awake = sleeping(LONG_NANOS, 3);
    inbox.available(first, BARRIER);
    inbox.tell(Orders.NONE.drain());
    awake.get(60, TimeUnit.SECONDS);
  }

  @Test
  void withoutCreditRecordsDoNotWakeItButCreditDoes() throws Exception {
    CompletableFuture<Void> awake = sleeping(LONG_NANOS, 0);
    inbox.available(first, RECORDS);
    assertSleeps(awake);
    inbox.credited(3);
    awake.get(60, TimeUnit.SECONDS);
    assertTrue(inbox.waited().blockedNanos() > 0);
  }

  @Test
  void whenTheTimeHasComeItWakes() throws Exception {
    CompletableFuture<Void> awake = sleeping(TimeUnit.SECONDS.toNanos(1), 2);
    inbox.available(first, BARRIER);
    awake.get(60, TimeUnit.SECONDS);
    assertFalse(inbox.isStopped());
  }
}

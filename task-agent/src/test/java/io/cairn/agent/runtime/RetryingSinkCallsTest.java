package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.text.PrivateText;
import io.cairn.storage.blob.BlobRefusedException;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("slow")
class RetryingSinkCallsTest {
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
  private final RetryingSinkCalls sinkCalls =
      new RetryingSinkCalls("job-1/results/0", failure::complete);

  @AfterEach
  void close() {
    sinkCalls.close();
  }

  @Test
  void whatFailsIsTriedAgainBeforeAllThatFollows() throws Exception {
    List<String> made = new CopyOnWriteArrayList<>();
    CountDownLatch back = new CountDownLatch(1);
    CountDownLatch tried = new CountDownLatch(2);
    sinkCalls.add(
        () -> {
          tried.countDown();
          if (back.getCount() > 0) {
            throw new IOException("no route to the NameNode");
          }
          made.add("first");
        });
    sinkCalls.add(() -> made.add("second"));
    CompletableFuture<Void> done = sinkCalls.done();
    tried.await();
    assertEquals("IOException: no route to the NameNode", PrivateText.plain(sinkCalls.trouble()));
    assertFalse(done.isDone());
    back.countDown();
    done.get();
    assertEquals(List.of("first", "second"), made);
    assertEquals("", sinkCalls.trouble());
    assertFalse(failure.isDone());
  }

  @Test
  void aQuotaIsWaitedFor() throws Exception {
    AtomicInteger tries = new AtomicInteger();
    sinkCalls.add(
        () -> {
          if (tries.incrementAndGet() <= 5) {
            throw new BlobRefusedException(
                "pending/a", StoreTrouble.QUOTA.marking(new IOException("full")));
          }
        });
    CompletableFuture.anyOf(sinkCalls.done(), failure).get();
    assertFalse(failure.isDone());
  }

  @Test
  void whatIsNotThereOrNotAllowedEndsTheTask() throws Exception {
    AtomicInteger tries = new AtomicInteger();
    IOException refusal =
        new BlobRefusedException("pending/a", new IOException("permission denied"));
    sinkCalls.add(
        () -> {
          tries.incrementAndGet();
          throw refusal;
        });
    CompletableFuture<Void> done = sinkCalls.done();
    assertSame(refusal, failure.get());
    assertEquals(5, tries.get());
    assertFalse(done.isDone(), "the checkpoint never counts");

    CompletableFuture<Throwable> lost = new CompletableFuture<>();
    RetryingSinkCalls other = new RetryingSinkCalls("job-1/results/1", lost::complete);
    other.add(
        () -> {
          throw new NoSuchFileException("a");
        });
    assertTrue(lost.get() instanceof NoSuchFileException);
    other.close();
  }

  @Test
  void aCallThatHangsIsInterruptedAtTheEnd() throws Exception {
    CountDownLatch hangs = new CountDownLatch(1);
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    sinkCalls.add(
        () -> {
          hangs.countDown();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            interrupted.complete(true);
            throw e;
          }
        });
    hangs.await();
    Thread.currentThread().interrupt(); // as that of a task that is told to stop
    sinkCalls.close();
    assertTrue(Thread.interrupted());
    assertTrue(interrupted.get(0, TimeUnit.SECONDS), "close has waited for it");
    assertFalse(failure.isDone());
    sinkCalls.add(() -> failure.complete(new AssertionError("nothing is done any more")));
    assertFalse(sinkCalls.done().isDone());
  }
}

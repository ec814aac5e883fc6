package io.cairn.testing;

import io.cairn.agent.task.SinkCalls;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * Queues a sink's calls to its external system until the test runs them. Some calls are run twice,
 * as they would be after a lost response.
 */
final class DeferredSinkCalls implements SinkCalls {
  private final Queue<Call> waiting = new ArrayDeque<>();
  private final Random random;

  DeferredSinkCalls(Random random) {
    this.random = random;
  }

  @Override
  public void add(Call call) {
    waiting.add(call);
  }

  @Override
  public CompletableFuture<Void> done() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    add(() -> done.complete(null));
    return done;
  }

  /** Runs all queued calls in order. A call that fails stays at the head of the queue. */
  void makeAll() throws Exception {
    for (Call next = waiting.peek(); next != null; next = waiting.peek()) {
      next.run();
      waiting.remove();
      if (random.nextInt(4) == 0) {
        next.run();
      }
    }
  }

  @Override
  public void close() {
    waiting.clear();
  }
}

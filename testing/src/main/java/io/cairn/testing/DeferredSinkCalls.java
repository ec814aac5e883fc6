package io.cairn.testing;

import io.cairn.agent.task.SinkCalls;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Calls that wait until they are asked for; some are made again, as after a lost answer. */
final class DeferredSinkCalls implements SinkCalls {
  private final Queue<Errand> waiting = new ArrayDeque<>();
  private final Random random;

  DeferredSinkCalls(Random random) {
    this.random = random;
  }

  @Override
  public void add(Errand errand) {
    waiting.add(errand);
  }

  @Override
  public CompletableFuture<Void> done() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    add(() -> done.complete(null));
    return done;
  }

  /** One that fails stays the next. */
  void makeAll() throws Exception {
    for (Errand next = waiting.peek(); next != null; next = waiting.peek()) {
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

package io.cairn.agent.task;

import io.cairn.api.DeliveryProgress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs a sink's calls to its external system in the background, so that the task's thread does not
 * wait for them. The calls run one at a time, in the order in which they were added.
 */
public interface SinkCalls {

  /** A call to the external system. It is retried if it throws an {@link java.io.IOException}. */
  @FunctionalInterface
  interface Call {
    void run() throws Exception;
  }

  /** Schedules a call to run after all calls that were added before. */
  void add(Call call);

  /** Returns a future that completes when every call that was added so far has succeeded. */
  CompletableFuture<Void> done();

  /**
   * Registers a function that reports how much of the sink's output has yet to be delivered. Any
   * thread may call that function.
   */
  default void watch(Supplier<Optional<DeliveryProgress>> progress) {}

  /** Shuts the queue down. Calls that have not started are never run. */
  void close();
}

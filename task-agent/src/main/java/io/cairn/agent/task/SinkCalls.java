package io.cairn.agent.task;

import io.cairn.api.DeliveryProgress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A sink's calls to the place it writes to, made one after the other, beside the task's thread. */
public interface SinkCalls {

  /** A call that is made again if it ends in an {@link java.io.IOException}. */
  @FunctionalInterface
  interface Errand {
    void run() throws Exception;
  }

  /** Makes the call later, after those before it. */
  void add(Errand errand);

  /** Completes when every call added until now has succeeded. */
  CompletableFuture<Void> done();

  /** Says how the sink is asked what waits for its store. Any thread may then ask. */
  default void watch(Supplier<Optional<DeliveryProgress>> progress) {}

  /** Makes no further call. */
  void close();
}

package io.cairn.process;

import org.jspecify.annotations.Nullable;

/**
 * Handles a violated invariant, which is a state that the code considers impossible.
 *
 * <p>The handler is injected so that tests can observe the fault without losing their JVM.
 * Operating errors such as a lost connection or a slow peer are handled where they occur and never
 * reach this interface. The only exception is a failure of the Raft log's disk, which is reported
 * to {@link #diskFailed}.
 */
@FunctionalInterface
public interface FaultHandler {
  /**
   * Stops this replica or agent. This method is thread-safe. In tests it returns, but the caller
   * must still not continue its work.
   *
   * @param what one line that states the violated invariant and the values involved
   * @param cause the exception that revealed the fault, or null
   */
  void halt(String what, @Nullable Throwable cause);

  /**
   * Stops this process because an essential disk has failed or is full. This is not a bug, but
   * continuing would leave a gap in the stored data. It works like {@link #halt}, with a different
   * exit code and message.
   *
   * @param what one line that names the file and the failed operation
   * @param cause the exception that revealed the failure, or null
   */
  default void diskFailed(String what, @Nullable Throwable cause) {
    halt(what, cause);
  }
}

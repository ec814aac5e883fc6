package io.cairn.process;

import org.jspecify.annotations.Nullable;

/**
 * Handles a violated invariant, which is a state that the code considers impossible.
 *
 * <p>In a real process, the handler halts the JVM. Tests inject a different handler, so that they
 * can observe the fault and keep running.
 *
 * <p>Ordinary failures, such as a lost connection or a slow peer, are handled where they occur and
 * do not reach this interface. The only one that does is a failure of the Raft log's disk, which is
 * reported to {@link #diskFailed}.
 */
@FunctionalInterface
public interface FaultHandler {
  /**
   * Stops this coordinator or agent. This method is thread-safe. In tests the method returns, but
   * even then the caller must not continue its work.
   *
   * @param what one line that states the violated invariant and the values involved
   * @param cause the exception that revealed the fault, or null
   */
  void halt(String what, @Nullable Throwable cause);

  /**
   * Stops this process because an essential disk has failed or is full. This is not a bug, but
   * continuing would leave a gap in the stored data. The method works like {@link #halt}, with a
   * different exit code and message.
   *
   * @param what one line that names the file and the failed operation
   * @param cause the exception that revealed the failure, or null
   */
  default void diskFailed(String what, @Nullable Throwable cause) {
    halt(what, cause);
  }
}

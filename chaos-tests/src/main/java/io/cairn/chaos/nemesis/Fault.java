package io.cairn.chaos.nemesis;

import java.time.Duration;

/**
 * A fault that has been injected and lasts until it is healed. Only the thread that injected the
 * fault may use it.
 */
public interface Fault {
  /**
   * Describes what the fault hit and how that was observed, such as {@code gone after SIGKILL: c2
   * (process 4711)}.
   */
  String evidence();

  /**
   * Returns whether a quorum and all agents remain. If so, the checkpoints in progress must be
   * decided before the fault is healed.
   */
  default boolean keepsClusterAvailable() {
    return false;
  }

  /**
   * Returns how long the harness keeps the fault in place, once the interrupted work has resumed.
   */
  default Duration minDuration() {
    return Duration.ZERO;
  }

  /**
   * Ends the fault and restarts the processes that it stopped. Does not wait for them to serve. A
   * second call does nothing.
   */
  void heal() throws Exception;
}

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
   * Returns whether a quorum of coordinators and all agents keep working during the fault. If so,
   * the checkpoints in progress must complete or be aborted before the harness heals the fault.
   */
  default boolean keepsClusterAvailable() {
    return false;
  }

  /**
   * Returns the minimum time for which the harness keeps the fault in place. To time the injection,
   * the harness may have made processes wait at failpoints. The time counts from when it has
   * released them.
   */
  default Duration minDuration() {
    return Duration.ZERO;
  }

  /** Returns whether the fault stays until the jobs complete checkpoints at their usual pace. */
  default boolean lastsUntilProgress() {
    return false;
  }

  /**
   * Is called again and again while such a fault lasts.
   *
   * @return whether the cluster has reported the fault, if it must
   * @throws AssertionError if the cluster has done something wrong
   */
  default boolean inspect() throws Exception {
    return true;
  }

  /**
   * Ends the fault and restarts the processes that it stopped. Does not wait until they are ready.
   * A second call does nothing.
   */
  void heal() throws Exception;
}

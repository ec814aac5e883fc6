package io.cairn.agent.runtime;

/**
 * The time for which the thread of an operator chain has waited, by what it has waited for.
 *
 * @param idleNanos the time spent waiting for input
 * @param blockedNanos the time spent under backpressure
 * @param callNanos the time spent waiting for asynchronous calls, which counts as busy
 */
record WaitTimes(long idleNanos, long blockedNanos, long callNanos) {
  static final WaitTimes NONE = new WaitTimes(0, 0, 0);

  /**
   * Adds one wait.
   *
   * @param blocked whether the chain could not read input during the wait
   * @param callShare the share of the wait that is spent on calls, from 0 to 1
   */
  WaitTimes plus(long nanos, boolean blocked, double callShare) {
    long calls = (long) (nanos * callShare);
    long rest = nanos - calls;
    return new WaitTimes(
        idleNanos + (blocked ? 0 : rest), blockedNanos + (blocked ? rest : 0), callNanos + calls);
  }
}

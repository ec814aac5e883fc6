package io.cairn.api.bare;

import io.cairn.api.Internal;

/**
 * Stands between a task and those of its sinks that have no fencing, so that an old attempt does
 * not write beside a new one. Every call that may reach such a sink passes the gate. The job's next
 * attempt waits until the sinks are closed and no call is inside. Any thread may use a gate.
 */
@Internal
public interface SinkGate {
  /** The sinks behind a gate. Any thread may be the one that calls these methods. */
  interface Sinks {
    /** Closes the sinks, which may flush them. It is called at most once. */
    void close() throws Exception;

    /** Tells the sinks that the gate has been paused. */
    default void paused() {}
  }

  /**
   * Begins a call, which must be ended with {@link #exit}. Calls may be nested. This method waits
   * while the agent has paused the sinks, because it reaches no coordinator.
   *
   * @throws java.util.concurrent.CancellationException if the attempt is over, or the thread is
   *     interrupted while it waits. No call has begun then.
   */
  void enter();

  /** Ends a call. */
  void exit();

  /**
   * Lets no more calls in, and closes the sinks unless the agent has done so. Paused sinks are left
   * as they are, because a newer attempt may have written since they buffered their records.
   */
  void closeSinks() throws Exception;
}

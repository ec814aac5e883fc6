package io.cairn.agent.hosting;

/**
 * Computes how long to wait before reporting a task failure that was caused only by the loss of
 * another agent. During that time the coordinators usually learn the real cause and restart the
 * job. Only the agent's decision thread may use this class.
 *
 * <p>The wait depends on the lease, which is the time after which the coordinators consider a
 * silent agent lost.
 */
public final class PeerGrace {
  /**
   * The minimum wait, which is twice the default lease. It leaves time for a leader change, and is
   * longer than an agent needs to stop.
   */
  private static final long LEAST_MILLIS = 6_000;

  private static final int LEASES = 2;

  private long leaseMillis;

  /** Sets the duration of the agent's lease, as the coordinators have announced it. */
  public void lease(long millis) {
    leaseMillis = millis;
  }

  /** Returns the time to wait. */
  public long millis() {
    return Math.max(LEAST_MILLIS, LEASES * leaseMillis);
  }
}

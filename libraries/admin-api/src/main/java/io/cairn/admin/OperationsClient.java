package io.cairn.admin;

import io.cairn.admin.answer.Listing;
import io.cairn.admin.answer.OperationInfo;
import java.time.Duration;
import java.util.List;

/**
 * The routes for the outcomes of commands that take time. The answer to such a command names its
 * operation. This class is thread-safe.
 */
public final class OperationsClient {
  private static final long POLL_MILLIS = 100;

  private final Calls calls;

  OperationsClient(Calls calls) {
    this.calls = calls;
  }

  /** Returns at most this many operations, newest first. */
  public List<OperationInfo> newest(int limit) throws InterruptedException {
    return calls.only(
        calls.get("operations?limit=" + limit, Listing.Operations.class),
        Listing.Operations::operations);
  }

  /** Returns an operation as it is now. */
  public OperationInfo get(long id) throws InterruptedException {
    return calls.get("operations/" + id, OperationInfo.class);
  }

  /**
   * Waits for the outcome of an operation, also through a failover.
   *
   * @return the operation, which is still pending if the time has run out
   */
  public OperationInfo await(long id, Duration limit) throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (true) {
      Duration left = Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
      OperationInfo now =
          new OperationsClient(calls.with(calls.transport().retryingFor(left))).get(id);
      if (!now.pending() || left.isZero()) {
        return now;
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}

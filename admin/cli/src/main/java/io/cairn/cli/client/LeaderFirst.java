package io.cairn.cli.client;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.ClusterInfo;
import java.util.concurrent.TimeUnit;

/**
 * Sends read requests to the leader first, if the leader is known. Only the leader has data that is
 * not replicated, such as the number of bytes that a checkpoint has uploaded so far. Only one
 * thread may use an instance.
 */
public final class LeaderFirst {
  private static final long KNOWN_FOR_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final AdminClient any;
  private AdminClient client;
  private long knownAt;
  private boolean known;

  /** Creates an instance that uses the given client to find out which coordinator is the leader. */
  public LeaderFirst(AdminClient any) {
    this.any = any;
    this.client = this.any;
  }

  /**
   * Sends a request, and tries the leader first.
   *
   * @throws AdminException if no coordinator responds, or the response is an error
   */
  public <T> T ask(AdminOptions.Call<AdminClient, T> call) throws InterruptedException {
    if (!known || System.nanoTime() - knownAt > KNOWN_FOR_NANOS) {
      find();
    }
    try {
      return call.with(client);
    } catch (AdminException e) {
      known = false;
      throw e;
    }
  }

  private void find() throws InterruptedException {
    ClusterInfo.Leader leader = any.stale().cluster().leader();
    client = leader == null ? any : any.preferring(leader.admin());
    known = leader != null;
    knownAt = System.nanoTime();
  }
}

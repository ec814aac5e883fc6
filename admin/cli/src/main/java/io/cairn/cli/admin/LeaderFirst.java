package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.process.HostPort;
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
   * Works like {@link AdminClient#get}, but tries the leader first.
   *
   * @throws AdminException if no coordinator responds, or the response is an error
   */
  public JsonNode get(String path) throws InterruptedException {
    if (!known || System.nanoTime() - knownAt > KNOWN_FOR_NANOS) {
      find();
    }
    try {
      return client.get(path);
    } catch (AdminException e) {
      known = false;
      throw e;
    }
  }

  private void find() throws InterruptedException {
    String admin = any.get("cluster?consistency=stale").path("leader").path("admin").asText("");
    client = admin.isEmpty() ? any : any.preferring(HostPort.parse(admin).toString());
    known = !admin.isEmpty();
    knownAt = System.nanoTime();
  }
}

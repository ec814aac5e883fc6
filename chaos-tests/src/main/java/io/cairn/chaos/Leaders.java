package io.cairn.chaos;

import io.cairn.admin.AdminClient;
import java.time.Duration;
import java.util.Collection;

/** Finds the leader by asking the coordinators' admin API. */
public final class Leaders {
  private Leaders() {}

  /** Waits until one of the coordinators in {@code among} is the leader, and returns its id. */
  public static String await(Duration bound, AdminClient admin, Collection<String> among) {
    String[] leader = {""};
    Await.until(
        bound,
        () -> {
          leader[0] = admin.get("cluster").path("leader").path("id").asText("");
          return among.contains(leader[0]);
        },
        () -> "one of " + among + " leads");
    return leader[0];
  }
}

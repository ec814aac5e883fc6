package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.checkpoint.member.LeaderChange;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code GET /leaders}: the past leaders according to the log, newest first.
 *
 * @param changes the number of all leaders so far, including those that are no longer listed
 */
record LeadersJson(long changes, List<TermJson> leaders) {
  /**
   * The term of one leader.
   *
   * @param number this leader's position in the sequence of all leaders that the log records
   * @param startedAt when this leader started, in milliseconds since 1970 by its own clock
   * @param endedAt when the next leader started, or null for the newest leader
   */
  record TermJson(long number, long term, String id, long startedAt, @Nullable Long endedAt) {}

  static LeadersJson of(ClusterState state, int limit) {
    List<TermJson> views = new ArrayList<>();
    Long endedAt = null;
    for (LeaderChange leader : state.members().leaders().descendingValues()) {
      if (views.size() == limit) {
        break;
      }
      views.add(
          new TermJson(
              leader.number(),
              leader.term(),
              leader.leader(),
              leader.startedWallMillis(),
              endedAt));
      endedAt = leader.startedWallMillis();
    }
    LeaderChange last = state.members().lastLeader();
    return new LeadersJson(last == null ? 0 : last.number(), views);
  }
}

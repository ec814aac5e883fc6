package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.checkpoint.member.LeaderChange;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code GET /leaders}: who led when, newest first, as the log tells.
 *
 * @param changes how often a leader began, also those that are forgotten
 */
record LeadersJson(long changes, List<TermJson> leaders) {
  /**
   * One leader's time.
   *
   * @param number in the order of the log
   * @param startedAt milliseconds since 1970, by that leader's clock
   * @param endedAt when the next one began; null while none has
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

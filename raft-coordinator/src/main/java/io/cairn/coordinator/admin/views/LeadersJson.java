package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.LeaderHistory;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.model.ClusterState;
import java.util.ArrayList;
import java.util.List;

/** Describes the past leaders for the HTTP API. */
final class LeadersJson {
  private LeadersJson() {}

  static LeaderHistory of(ClusterState state, int limit) {
    List<LeaderHistory.Term> views = new ArrayList<>();
    Long endedAt = null;
    for (LeaderChange leader : state.members().leaders().descendingValues()) {
      if (views.size() == limit) {
        break;
      }
      views.add(
          new LeaderHistory.Term(
              leader.number(),
              leader.term(),
              leader.leader(),
              leader.startedWallMillis(),
              endedAt == null ? null : (Long) Math.max(endedAt, leader.startedWallMillis()),
              leader.cause(),
              leader.gapMillis()));
      endedAt = leader.startedWallMillis() - leader.gapMillis();
    }
    LeaderChange last = state.members().lastLeader();
    return new LeaderHistory(last == null ? 0 : last.number(), views);
  }
}

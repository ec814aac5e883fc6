package io.cairn.coordinator.admin.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.GroupChangeException;
import io.cairn.coordinator.replication.GroupChangeException.Reason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether a coordinator may be added, or get other addresses, by what it says of itself. Raft would
 * not ask: it would give its log to a replica of another cluster, and destroy that one's. Pure.
 */
final class NewMemberCheck {
  private NewMemberCheck() {}

  /**
   * Why it is refused; empty when it is not.
   *
   * @param ours the id of the cluster that it is to join
   * @param joining whether our log describes it already, so that it may have got entries of it. It
   *     can name their cluster only when it has applied the first ones
   * @param view its answer to {@link ReplicaRoute}; null: none
   * @param silence why there is none
   */
  static Optional<GroupChangeException> refusal(
      ClusterMember member, String ours, boolean joining, @Nullable JsonNode view, String silence) {
    if (view == null) {
      return refused(
          Reason.UNREACHABLE,
          "no coordinator answers at "
              + member.admin()
              + ", which is to be the admin address of "
              + member.id()
              + " ("
              + silence
              + "); a new one is started first, with bootstrap: false and an empty data directory");
    }
    String id = view.path("id").asText();
    String raft = view.path("raft").asText();
    if (!id.equals(member.id()) || !raft.equals(member.raft().toString())) {
      return refused(
          Reason.CONFLICT,
          "the coordinator at "
              + member.admin()
              + " calls itself "
              + id
              + " with the raft address "
              + raft
              + ", not "
              + member.id()
              + " with "
              + member.raft());
    }
    String theirs = view.path("clusterId").asText();
    boolean ourLog = theirs.equals(ours) || (joining && theirs.isEmpty());
    if (!view.path("empty").asBoolean(false) && !ourLog) {
      return refused(
          Reason.CONFLICT,
          member.id()
              + " holds a log already, of the cluster "
              + (theirs.isEmpty() ? "that it was in before" : theirs)
              + "; stop it and move its data directory away first");
    }
    return Optional.empty();
  }

  private static Optional<GroupChangeException> refused(Reason reason, String why) {
    return Optional.of(new GroupChangeException(reason, why));
  }
}

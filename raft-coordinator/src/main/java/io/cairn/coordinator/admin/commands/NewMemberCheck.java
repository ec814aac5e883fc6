package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.GroupChangeException;
import io.cairn.coordinator.replication.GroupChangeException.Reason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a coordinator may join the cluster, or whether an existing member may get new
 * addresses. The decision is based on the status that this coordinator reports. Raft itself makes
 * no such check. The leader would send its log even to a replica of another cluster, and so destroy
 * that replica's log. This class has no side effects.
 */
final class NewMemberCheck {
  private NewMemberCheck() {}

  /**
   * Returns why the member is refused, or an empty result if it is accepted.
   *
   * @param ours the id of the cluster that the member is to join
   * @param joining whether this cluster's log already lists the member. The member may then have
   *     received entries from this cluster, although it reports no cluster id until it has applied
   *     the first of them
   * @param view the status that the member has reported through {@link ReplicaRoute}, or null if it
   *     did not answer
   * @param silence why the member did not answer
   */
  static Optional<GroupChangeException> refusal(
      ClusterMember member,
      String ours,
      boolean joining,
      @Nullable ReplicaInfo view,
      String silence) {
    if (view == null) {
      return refused(
          Reason.UNREACHABLE,
          "no coordinator answers at "
              + member.admin()
              + ", the admin address given for "
              + member.id()
              + " ("
              + silence
              + "); start the new coordinator first, with bootstrap: false and an empty"
              + " data directory");
    }
    String id = view.id();
    String raft = view.raft();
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
    String theirs = view.clusterId();
    boolean ourLog = theirs.equals(ours) || (joining && theirs.isEmpty());
    if (!view.empty() && !ourLog) {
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

package io.cairn.coordinator.session;

import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.NotLeader;
import java.util.List;

/**
 * Builds the messages that tell agents the addresses of the coordinators. This class is
 * thread-safe.
 */
final class MembershipMessages {
  private final CurrentMembership membership;
  private volatile Encoded encoded = new Encoded(List.of(), List.of());

  /** The cached messages. The members seldom change. */
  private record Encoded(List<ClusterMember> members, List<Member> messages) {}

  MembershipMessages(CurrentMembership membership) {
    this.membership = membership;
  }

  /** Returns the members. The result is the same list object as long as they do not change. */
  List<Member> members() {
    List<ClusterMember> now = membership.members();
    Encoded current = encoded;
    if (!current.members().equals(now)) {
      current = new Encoded(now, now.stream().map(MembershipMessages::encode).toList());
      encoded = current;
    }
    return current.messages();
  }

  String selfId() {
    return membership.selfId();
  }

  /**
   * Returns the message that redirects an agent. The message contains the leader's address if this
   * replica knows that another coordinator is the leader.
   */
  CoordinatorMessage notLeader(Leadership leadership) {
    String leader =
        membership.otherLeader(leadership).map(member -> member.session().toString()).orElse("");
    return CoordinatorMessage.newBuilder()
        .setNotLeader(
            NotLeader.newBuilder().setLeaderSessionAddress(leader).addAllMembers(members()))
        .build();
  }

  private static Member encode(ClusterMember member) {
    return Member.newBuilder()
        .setId(member.id())
        .setRaftAddress(member.raft().toString())
        .setSessionAddress(member.session().toString())
        .setAdminAddress(member.admin().toString())
        .build();
  }
}

package io.cairn.coordinator.replication;

import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.member.MemberState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Provides the current list of coordinators as this replica knows it. At first, the list comes from
 * the configuration file. Once the members have been recorded in the Raft log, the list comes only
 * from the log. This class is thread-safe and does not block.
 */
public final class CurrentMembership {
  private final Membership configured;
  private final Supplier<ClusterState> state;
  private volatile Known known;

  /** Caches the members parsed from the state's member directory, which rarely changes. */
  private record Known(MemberDirectory directory, List<ClusterMember> members) {}

  /** Creates an instance from the configured members and a supplier of the replica's state. */
  public CurrentMembership(Membership configured, Supplier<ClusterState> state) {
    this.configured = configured;
    this.state = state;
    this.known = new Known(MemberDirectory.EMPTY, configured.members());
  }

  /** Returns the configured id of this process. */
  public String selfId() {
    return configured.selfId();
  }

  /** Returns this process as configured, even if it has been removed from the cluster. */
  public ClusterMember self() {
    return configured.self();
  }

  /** Returns all members. It returns the same list object as long as the members do not change. */
  public List<ClusterMember> members() {
    MemberDirectory directory = state.get().members();
    Known current = known;
    if (!current.directory().equals(directory)) {
      current = new Known(directory, membersOf(directory));
      known = current;
    }
    return current.members();
  }

  /** Returns the member with the given id. */
  public Optional<ClusterMember> member(String id) {
    return members().stream().filter(member -> member.id().equals(id)).findFirst();
  }

  /** Returns the leader, or empty if the leader is unknown or is this replica. */
  public Optional<ClusterMember> otherLeader(Leadership leadership) {
    return leadership.leaderId().filter(id -> !id.equals(selfId())).flatMap(this::member);
  }

  /** Returns the member with the given Raft address. */
  public Optional<ClusterMember> at(HostPort raft) {
    return members().stream().filter(member -> member.raft().equals(raft)).findFirst();
  }

  private List<ClusterMember> membersOf(MemberDirectory directory) {
    if (directory.present().size() == 0) {
      return configured.members();
    }
    List<ClusterMember> members = new ArrayList<>();
    for (MemberState member : directory.present().values()) {
      parse(member).ifPresent(members::add);
    }
    return List.copyOf(members);
  }

  /**
   * Parses a member's addresses, and returns empty if one of them is invalid. Such a member is
   * unreachable anyway, and throwing an exception would stop this replica.
   */
  private static Optional<ClusterMember> parse(MemberState member) {
    try {
      return Optional.of(
          new ClusterMember(
              member.id(),
              HostPort.parse(member.raft()),
              HostPort.parse(member.session()),
              HostPort.parse(member.admin())));
    } catch (IllegalArgumentException noAddress) {
      return Optional.empty();
    }
  }
}

package io.cairn.coordinator.cluster;

import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.ReplicaGroup;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.protocol.FormatLevel;

/**
 * What is shown and steered: one replica, the group it is in, and where the others are.
 *
 * @param replica the state, here
 * @param group who votes
 * @param members where they are reached
 * @param knownFormat the highest {@link FormatLevel} that this replica says it knows
 * @param ages how long ago the state became as it is
 */
public record Cluster(
    ReplicatedState replica,
    ReplicaGroup group,
    CurrentMembership members,
    int knownFormat,
    AgeWatch ages) {
  /** Notes ages from now on. */
  public Cluster(
      ReplicatedState replica, ReplicaGroup group, CurrentMembership members, int knownFormat) {
    this(replica, group, members, knownFormat, AgeWatch.of(replica));
  }

  /** Of a replica that holds nothing back. */
  public Cluster(ReplicatedState replica, ReplicaGroup group, CurrentMembership members) {
    this(replica, group, members, FormatLevel.NEWEST);
  }
}

package io.cairn.coordinator.cluster;

import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.ReplicaGroup;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.protocol.FormatLevel;
import java.net.URI;

/**
 * This coordinator's access to the cluster: its replica, its Raft group and the addresses of the
 * members.
 *
 * @param replica the local copy of the replicated state
 * @param group the Raft group, which knows the voters
 * @param members the addresses of the coordinators
 * @param knownFormat the highest {@link FormatLevel} that this coordinator claims to support
 * @param ages records how long ago job statuses, settings and leaders changed
 * @param blobStore the root URI of the blob store, or empty if it must not be shown to clients
 */
public record Cluster(
    ReplicatedState replica,
    ReplicaGroup group,
    CurrentMembership members,
    int knownFormat,
    AgeWatch ages,
    String blobStore) {
  /** Creates an instance with a new {@link AgeWatch}, which starts watching the replica at once. */
  public Cluster(
      ReplicatedState replica, ReplicaGroup group, CurrentMembership members, int knownFormat) {
    this(replica, group, members, knownFormat, AgeWatch.of(replica), "");
  }

  /** Creates an instance for a coordinator that supports the newest format level. */
  public Cluster(ReplicatedState replica, ReplicaGroup group, CurrentMembership members) {
    this(replica, group, members, FormatLevel.NEWEST);
  }

  /** Returns a copy with the blob store's root URI. A URI that holds a password is left out. */
  public Cluster withBlobStore(URI root) {
    boolean holdsPassword = String.valueOf(root.getRawAuthority()).matches("[^@]*:[^@]*@.*");
    return new Cluster(
        replica, group, members, knownFormat, ages, holdsPassword ? "" : root.toString());
  }
}

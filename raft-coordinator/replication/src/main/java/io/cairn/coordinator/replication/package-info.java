/**
 * Replicates the {@link io.cairn.coordinator.state.model.ClusterState} across all coordinators with
 * Raft.
 *
 * <p>Only this package and its subpackages depend on jraft. It knows the Raft log, how batches of
 * events become entries, who the leader is, and how a replica starts, takes snapshots and halts. It
 * must not know what the events mean, and must not depend on sessions, HTTP or the blob store.
 *
 * <p>Begin reading at {@link io.cairn.coordinator.replication.ReplicatedState}, the interface that
 * other packages use. {@link io.cairn.coordinator.replication.node.JraftReplicatedState} implements
 * it.
 */
@NullMarked
package io.cairn.coordinator.replication;

import org.jspecify.annotations.NullMarked;

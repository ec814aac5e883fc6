/**
 * Stores a replica's log, vote and snapshots on disk, and checks them when the replica starts.
 *
 * <p>This package knows the files in a replica's directory and how jraft's storages open them. It
 * must not know elections, the state machine or what an entry means.
 *
 * <p>A replica must never start if it has lost an entry that it acknowledged or a vote that it
 * cast. Raft relies on what a majority has acknowledged, so two replicas that restart with lost
 * data could elect a leader that lacks committed entries. Any sign of lost data therefore causes a
 * {@link io.cairn.coordinator.replication.disk.DamageException}, and an administrator must rebuild
 * the replica from the others. A file that cannot be read is no such sign.
 *
 * <p>Begin reading at {@link io.cairn.coordinator.replication.disk.ReplicaFiles}, and then {@link
 * io.cairn.coordinator.replication.disk.GuardedLogStorage}.
 */
@NullMarked
package io.cairn.coordinator.replication.disk;

import org.jspecify.annotations.NullMarked;

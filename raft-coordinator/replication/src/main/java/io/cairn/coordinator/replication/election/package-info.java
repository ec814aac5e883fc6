/**
 * Decides when a follower starts an election, which is sooner than jraft's timeout if the leader's
 * process has died.
 *
 * <p>This package must not depend on {@code replication.node} or {@code replication.rpc}. Begin
 * reading at {@link io.cairn.coordinator.replication.election.LeaderWatch}.
 */
@NullMarked
package io.cairn.coordinator.replication.election;

import org.jspecify.annotations.NullMarked;

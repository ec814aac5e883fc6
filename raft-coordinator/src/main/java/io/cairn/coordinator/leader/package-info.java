/**
 * The leader's actions. The leader compares the work that the replicated state calls for with the
 * work that is already running, and starts what is missing.
 *
 * <p>This package reads the replicated state, proposes events, and uses the blob store. It must not
 * depend on jraft, sockets or HTTP. Correctness does not depend on its timing: every action may run
 * twice, late, or on a coordinator that is no longer the leader.
 *
 * <p>Begin with {@link io.cairn.coordinator.leader.Reconciler}, which plans the actions. Then read
 * {@link io.cairn.coordinator.leader.LeaderLoop}, which runs them. {@link
 * io.cairn.coordinator.leader.Preparer} decides which agents copy state in advance, as standbys or
 * for a move.
 */
@NullMarked
package io.cairn.coordinator.leader;

import org.jspecify.annotations.NullMarked;

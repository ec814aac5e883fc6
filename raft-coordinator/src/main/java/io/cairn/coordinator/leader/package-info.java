/**
 * The leader's actions. The leader compares the work that the replicated state calls for with the
 * work that is already running, and starts what is missing.
 *
 * <p>It reads the replicated state, proposes events, and uses the blob store. It must not depend on
 * jraft, sockets or HTTP. Correctness does not depend on its timing: every action may run twice,
 * late, or on a coordinator that is no longer the leader.
 *
 * <p>Each subpackage uses only those listed above it. This package itself holds what the leader
 * keeps in memory for the sessions and the HTTP API.
 *
 * <pre>
 * agents      what the agents have reported
 * plan        what the leader sees, and the actions that it can plan
 * placement   where tasks and standbys go
 * duties      the actions for attempts, checkpoints, changes and leases
 * sickness    the actions for sick agents, and for jobs that kill agents
 * store       the files in the blob store
 * loop        the thread that plans the actions and runs them
 * </pre>
 *
 * <p>Begin with {@link io.cairn.coordinator.leader.loop.Reconciler}, which plans the actions. Then
 * read {@link io.cairn.coordinator.leader.loop.LeaderLoop}, which runs them.
 */
@NullMarked
package io.cairn.coordinator.leader;

import org.jspecify.annotations.NullMarked;

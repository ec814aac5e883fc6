/**
 * The leader's side of the sessions with agents. It turns the agents' reports into events for the
 * Raft log, and tells each agent the current state of its jobs.
 *
 * <p>This package uses the wire messages and the replicated state, and it proposes events. It must
 * not depend on jraft, the blob store or HTTP. It does not decide when checkpoints or restarts are
 * due.
 *
 * <p>Begin with {@link io.cairn.coordinator.session.SessionServer}.
 */
@NullMarked
package io.cairn.coordinator.session;

import org.jspecify.annotations.NullMarked;

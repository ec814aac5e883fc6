/**
 * The agent process: its configuration, its data directory and its wiring.
 *
 * <p>This package connects three components. The session with the leading coordinator says which
 * tasks should run. The runtime runs them, and the snapshot pipeline stores their snapshots. A
 * single thread, called the agent's thread or the decision thread, makes all decisions. Blocking
 * work runs on bounded pools.
 *
 * <p>Begin with {@link io.cairn.agent.app.AgentMain}, then read {@link
 * io.cairn.agent.hosting.HostedJobs} and {@link io.cairn.agent.hosting.AttemptHost}.
 */
@NullMarked
package io.cairn.agent.app;

import org.jspecify.annotations.NullMarked;

/**
 * What the leader has heard from the agents and does not replicate: their signs of life, their
 * local snapshots and copies, and their troubles.
 *
 * <p>This package must not depend on {@code leader}. Begin reading at {@link
 * io.cairn.coordinator.leader.agents.AgentLiveness}.
 */
@NullMarked
package io.cairn.coordinator.leader.agents;

import org.jspecify.annotations.NullMarked;

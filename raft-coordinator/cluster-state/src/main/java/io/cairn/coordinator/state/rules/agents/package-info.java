/**
 * The rules for the registration, the drain, the exclusion and the loss of agents, and for the
 * tasks that this affects. Begin with {@link io.cairn.coordinator.state.rules.agents.AgentRules}.
 */
@NullMarked
package io.cairn.coordinator.state.rules.agents;

import org.jspecify.annotations.NullMarked;

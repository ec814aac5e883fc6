package io.cairn.coordinator.checkpoint.event;

import io.cairn.coordinator.checkpoint.state.AgentKill;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.RuleLevel;

/**
 * The leader records what it knows about the end of a process, and replaces what it knew before.
 */
@Field(value = 82, level = RuleLevel.LOGGED_KILLS)
public record AgentKilled(@Field(1) AgentKill kill) implements Event {}

package io.cairn.agent.task;

import io.cairn.agent.channel.DataAddress;

/**
 * The location of a task: the agent that runs it, and the address of that agent's data plane.
 *
 * @param region the task's failover region; tasks in different regions exchange no records
 */
public record TaskPlace(String agentId, DataAddress address, int region) {}

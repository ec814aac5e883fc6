package io.cairn.agent;

/**
 * Why the process must exit.
 *
 * @param reason one human-readable line
 */
public record AgentEnd(int exitCode, String reason) {}

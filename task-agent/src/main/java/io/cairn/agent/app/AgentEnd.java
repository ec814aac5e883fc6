package io.cairn.agent.app;

/**
 * Why the process must exit.
 *
 * @param reason one human-readable line
 */
record AgentEnd(int exitCode, String reason) {}

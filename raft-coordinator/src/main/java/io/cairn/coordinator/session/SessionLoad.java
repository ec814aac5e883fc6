package io.cairn.coordinator.session;

/**
 * The current load of a coordinator's sessions.
 *
 * @param sessions the number of sessions with registered agents
 * @param held the number of connections that are not being read because of backpressure
 * @param waitingBytes the size of the messages that have arrived but are not fully processed yet
 * @param pushBacks how often reading from a connection has been stopped since the process started
 */
public record SessionLoad(long sessions, long held, long waitingBytes, long pushBacks) {}

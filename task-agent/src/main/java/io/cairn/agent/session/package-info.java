/**
 * The agent's side of its session with the leading coordinator.
 *
 * <p>This package finds the leader, keeps reports until they are confirmed, and drops messages from
 * older terms. It does not know what a task is. Deployments and job views, the leader's messages
 * about the current state of a job, are passed to a {@link io.cairn.agent.session.SessionListener}.
 *
 * <p>Begin with {@link io.cairn.agent.session.SessionClient}. Its decisions are made by {@link
 * io.cairn.agent.session.ReportOutbox} and {@link io.cairn.agent.session.LeaderSearch}, which do no
 * I/O. {@code Heartbeats} keeps the agent's lease alive while the session's thread is busy.
 */
@NullMarked
package io.cairn.agent.session;

import org.jspecify.annotations.NullMarked;

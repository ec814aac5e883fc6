/**
 * The leader's side of the sessions with agents. It turns the agents' reports into events, and
 * sends each agent the current view of its jobs.
 *
 * <p>This package knows the wire messages, the state, and how to propose events. It must not know
 * jraft, the blob store, HTTP, or when anything is due.
 *
 * <p>Begin with {@link io.cairn.coordinator.session.SessionServer}.
 */
@NullMarked
package io.cairn.coordinator.session;

import org.jspecify.annotations.NullMarked;

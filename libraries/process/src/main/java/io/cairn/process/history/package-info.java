/**
 * Writes and reads the event history of a process, a file with one JSON object per line. It is
 * meant for observers: users, the demo, the chaos harness and the dashboard. No process depends on
 * its own history.
 *
 * <p>This package knows the fields common to all events, but not the kinds of events, which are
 * listed in docs/internals/formats.md. Begin reading at {@link
 * io.cairn.process.history.HistoryEvent}.
 */
@NullMarked
package io.cairn.process.history;

import org.jspecify.annotations.NullMarked;
